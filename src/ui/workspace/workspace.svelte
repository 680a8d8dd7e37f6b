<!-- The editor with its tabs. It fills its parent, and takes no props. -->
<section></section>
