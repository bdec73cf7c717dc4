# Three etcd members for comparison. Sourced by bin/bench; uses its $work and $seconds.

etcd_packages=(etcd-server wrk curl)
etcds=()

start_etcd() { # BYTES
    local members="" status leader i
    require_packages "${etcd_packages[@]}" || exit 1
    for i in 1 2 3; do members+="${members:+,}e$i=http://127.0.0.1:$((42380 + i))"; done
    for i in 1 2 3; do
        etcd --name "e$i" --data-dir "$work/etcd$i" --initial-cluster "$members" --initial-cluster-state new --log-level error \
            --listen-peer-urls "http://127.0.0.1:$((42380 + i))" --initial-advertise-peer-urls "http://127.0.0.1:$((42380 + i))" \
            --listen-client-urls "http://127.0.0.1:$((42390 + i))" --advertise-client-urls "http://127.0.0.1:$((42390 + i))" \
            >"$work/etcd$i.log" 2>&1 &
        etcds+=($!)
    done
    printf 'wrk.method = "POST"\nwrk.body = [[{"key":"a2V5","value":"%s"}]]\n' "$(head -c "$1" /dev/urandom | base64 -w0)" >"$work/put.lua"
    for _ in $(seq 300); do
        for i in 1 2 3; do
            # Use the leader, so that puts need no extra hop.
            status=$(curl -s -m 1 -X POST -d '{}' "http://127.0.0.1:$((42390 + i))/v3/maintenance/status") || continue
            leader=$(field leader "$status")
            [[ -n $leader && $leader = "$(field member_id "$status")" ]] || continue
            etcd_leader=http://127.0.0.1:$((42390 + i))
            return 0
        done
        sleep 0.1
    done
    die "etcd failed to start: $(tail -n 1 "$work/etcd1.log")"
}

# Extracts a JSON string field that consists of digits.
field() { sed -n "s/.*\"$1\":\"\([0-9]*\)\".*/\1/p" <<<"$2"; } # NAME JSON

# The length of a round for wrk, which takes no fractions.
whole_seconds() { awk -v s="$seconds" 'BEGIN { print int(s + 0.999) }'; }

# Prints puts per second, and p50 and p99 in microseconds.
measure_etcd() { # CONNECTIONS
    wrk -t1 -c"$1" -d"$(whole_seconds)s" --latency -s "$work/put.lua" "$etcd_leader/v3/kv/put" |
        awk '$1 == "50%" || $1 == "99%" { v = $2 + 0; if ($2 ~ /ms$/) v *= 1000; else if ($2 ~ /[0-9]s$/) v *= 1000000; p[$1] = v }
             /Non-2xx|Socket errors/ { failed = 1 }
             $1 == "Requests/sec:" && !failed { rate = $2 }
             END { if (rate > 0) print rate, p["50%"], p["99%"]; else exit 1 }' || die "the puts to etcd failed"
}

stop_etcd() {
    [ ${#etcds[@]} -eq 0 ] || { kill -9 "${etcds[@]}" && wait "${etcds[@]}"; } 2>/dev/null || true
    etcds=()
}
