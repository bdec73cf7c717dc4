# Breaks down the latency of a P-256 signature by stage. Sourced by bin/bench; uses its $work, $plot, $warm_up and tidy.

signatures=20000

# Starts a temporary node that records when a request passes each stage (StageClock), and signs from one thread.
stages() {
    local home=$work/stages load
    temporary_homes+=("$home")
    CRATON_HOME=$home CRATON_NODE_JAVA_OPTS=-Dcraton.stages=$work/stages.bin "$repo/bin/craton" up --nodes 1 >/dev/null
    eval "$(CRATON_HOME=$home "$repo/bin/craton" env)"
    gcc -O2 -rdynamic -I"$repo/pkcs11-gateway/client/target/generated-native" -o "$work/p11_stages" "$repo/ops/system-tests/src/test/native/p11_stages.c" -ldl
    load=$(cut -d' ' -f1-3 /proc/loadavg)
    "$work/p11_stages" "$CRATON_MODULE" "$CRATON_TOKEN" "$CRATON_USER_PIN_FILE" "$work/stages.bin" "$(cat "$home/n1/pid")" "$warm_up" "$signatures" >"$work/table"
    awk -F'\t' '
        BEGIN { printf "| stage | p50 µs |\n|---|---|\n" }
        $1 == "waits" { printf "\nThread wake-ups per signature: %s in the node, %s in the application.\n", $2, $3; next }
        { printf "| %s | %s |\n", $1, $2 }' "$work/table"
    printf 'Load averages on %s processors: %s before, %s after.\n' "$(nproc)" "$load" "$(cut -d' ' -f1-3 /proc/loadavg)"
    [ -z "$plot" ] || draw_stages "$work/table" >"$plot"
}

# Draws the stages as an SVG waterfall chart, in the style of draw_ratios.
draw_stages() { # TABLE
    awk -F'\t' '
        $1 != "waits" && $1 != "whole call" { names[++n] = $1; micros[n] = $2; sum += $2 }
        END {
            height = 44 + n * 24
            step = sum > 50 ? 10 : sum > 20 ? 5 : 2
            printf "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 720 %d\" font-family=\"sans-serif\" font-size=\"12\">\n", height
            printf "<rect width=\"720\" height=\"%d\" fill=\"#fff\"/>\n", height
            for (mark = 0; mark <= sum; mark += step) {
                x = 230 + 420 * mark / sum
                printf "<line x1=\"%.0f\" y1=\"30\" x2=\"%.0f\" y2=\"%d\" stroke=\"#ddd\"/><text x=\"%.0f\" y=\"22\" text-anchor=\"middle\">%d µs</text>\n", x, x, height - 10, x, mark
            }
            for (i = 1; i <= n; i++) {
                top = 36 + (i - 1) * 24
                x = 230 + 420 * at / sum
                width = 420 * micros[i] / sum
                colour = names[i] ~ /^client:/ ? "#9ecae1" : names[i] ~ /socket|wakes/ ? "#bdbdbd" : "#4292c6"
                printf "<text x=\"222\" y=\"%d\" text-anchor=\"end\">%s</text>", top + 13, names[i]
                printf "<rect x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"16\" fill=\"%s\"/>", x, top, width < 1 ? 1 : width, colour
                printf "<text x=\"%.1f\" y=\"%d\">%.1f</text>\n", x + width + 5, top + 13, micros[i]
                at += micros[i]
            }
            print "</svg>"
        }' "$1"
}
