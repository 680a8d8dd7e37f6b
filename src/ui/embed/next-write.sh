# Five tries a second, for ten seconds at most. None waits for another: one that went to the dead machine hangs.
began=$(date +%s.%3N); echo $began; : > /tmp/next-write
for n in $(seq 50); do
  [ -s /tmp/next-write ] && break
  kubectl annotate namespace default write=$began-$n --overwrite --request-timeout=10s >/dev/null 2>&1 && date +%s.%3N >> /tmp/next-write &
  sleep 0.2
done
head -n 1 /tmp/next-write
