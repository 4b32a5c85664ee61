# shellcheck shell=bash
# What ./gavel test prints: its progress, and its summary. Both go to descriptor 3.

SLOWEST_SHOWN=10
CLEAR_LINE=$'\r\033[K'

# Prints a line with the time since the start. On a terminal it replaces the line of say_briefly.
say()
{
    local clear=''
    [ ! -t 3 ] || clear=$CLEAR_LINE
    printf '%s%3d:%02d  %s\n' "$clear" $((SECONDS / 60)) $((SECONDS % 60)) "$1" >&3
}

# On a terminal this line lasts only until the next one.
say_briefly()
{
    if [ -t 3 ]; then
        printf '%s%3d:%02d  %.70s' "$CLEAR_LINE" $((SECONDS / 60)) $((SECONDS % 60)) "$1" >&3
    else
        say "$1"
    fi
}

note_passed()
{
    echo "$1" >>"$PASSED"
}

# Usage: show_class NAME TESTS FAILED SKIPPED SECONDS
show_class()
{
    local text="${1##*.}: $2 tests in $5 s"
    if [ "$3" -gt 0 ]; then
        say "FAILED  $text, $3 failed"
    elif [ "$4" -eq "$2" ]; then
        say_briefly "skipped ${1##*.}"
    elif [ "$4" -gt 0 ]; then
        say_briefly "passed  $text, but $4 skipped"
    else
        note_passed "$1"
        say_briefly "passed  $text"
    fi
}

# Reads Maven's output, which goes to the log of the given name. grep comes first, as bash reads slowly.
show_progress()
{
    local line module=''
    local counts='Tests run: ([0-9]+), Failures: ([0-9]+), Errors: ([0-9]+), Skipped: ([0-9]+)'
    local class="$counts, Time elapsed: ([^ ]+) s.* -- in ([^ ]+)"
    local step='--- .*\(default-(compile|test)\) @ ([^ ]+) ---' drill='^\[DRILL\] ([^ ]+) ([^ ]+)$'
    { grep -a --line-buffered -E 'Tests run: |\(default-(compile|test)\) @ |^\[DRILL\] ' || true; } |
        while IFS= read -r line; do
            if [[ $line =~ $class ]]; then
                show_class "${BASH_REMATCH[6]}" "${BASH_REMATCH[1]}" $((BASH_REMATCH[2] + BASH_REMATCH[3])) \
                    "${BASH_REMATCH[4]}" "${BASH_REMATCH[5]}"
            elif [[ $line =~ $counts ]]; then
                [ "${BASH_REMATCH[1]}" -eq 0 ] ||
                    say "module  $module: ${BASH_REMATCH[1]} tests, $((BASH_REMATCH[2] + BASH_REMATCH[3])) failed"
            elif [[ $line =~ $step ]]; then
                module=${BASH_REMATCH[2]}
                [[ ${BASH_REMATCH[1]} != compile || $1 = lane-* || $1 = tests ]] || say_briefly "building $module"
            elif [[ $line =~ $drill ]]; then
                [ "${BASH_REMATCH[2]}" != passed ] || note_passed "${BASH_REMATCH[1]}"
                say "${BASH_REMATCH[2]}  drill ${BASH_REMATCH[1]}"
            fi
        done
}

# Usage: section TITLE <LINES. Prints nothing without lines.
section()
{
    awk -v title="$1" 'NR == 1 { print "\n" title ":" } { print "  " $0 }' >&3
}

# Maven's log does not say why a test was skipped. Its XML reports do.
list_skipped()
{
    local reports
    for reports in "$ROOT"/{*,ops/*,extras/*,libraries/*}/target/surefire-reports; do
        [ ! -d "$reports" ] || find "$reports" -name 'TEST-*.xml' -newer "$RUN/started" \
            -exec awk -f "$ROOT/build-tools/test/skipped.awk" {} +
    done
}

# Surefire prints a module's totals even if the tier has none of its tests. If it finds no test class, it prints nothing.
list_untested_modules()
{
    local folder name
    [ "$EXPECTED_MODULES" != none ] || return 0
    for folder in "$ROOT"/{*,ops/*,extras/*,libraries/*}; do
        name=${folder##*/}
        [ -d "$folder/src/test/java" ] || continue
        [ -n "$(find "$folder/src/test/java" -name '*Test.java' -print -quit)" ] || continue
        [ "$EXPECTED_MODULES" = all ] || grep -qxF "reached $name" "$RUN/modules" || continue
        grep -qxF "tested $name" "$RUN/modules" ||
            echo "the module $name was not tested: Maven skipped it, or found none of its test classes"
    done
}

# Usage: verdict STATUS TESTS SKIPPED. The last words of the summary.
verdict()
{
    if [ "$1" -ne 0 ]; then
        echo FAILED
    elif [ "$2" -gt "$3" ] || [ -f "$RUN/next-schemas.out" ]; then
        echo passed
    elif hides_totals; then
        echo "Maven succeeded, but its arguments hide whether any test ran"
    else
        echo 'no test ran'
    fi
}

# Usage: check_choice_matched TESTS. Maven finds no fault in a choice of tests that matches none.
check_choice_matched()
{
    [ "$1" -eq 0 ] && [ ! -s "$RUN/skipped" ] && [ ! -f "$RUN/next-schemas.out" ] || return 0
    [ "$IS_PICKED" = true ] || [ -n "$ONLY" ] || return 0
    [ "$IS_RESUMED" = true ] || skips_tests || hides_totals ||
        echo 'no test ran, as none matches the arguments: check the names in -Dtest, -Dgroups, -pl or --only'
}

# Usage: summarize STATUS. Ends with the totals, and returns 1 if that status or the logs show any fault.
summarize()
{
    local status=$1 log tests=0 failures=0 errors=0 skipped=0 flakes=0
    [ ! -t 3 ] || printf %s "$CLEAR_LINE" >&3
    touch "$RUN/faults" "$RUN/classes" "$RUN/skipped" "$RUN/modules"
    (cd "$RUN" && find . -name '*.log' -exec awk -f "$ROOT/build-tools/test/logs.awk" {} +) >>"$RUN/faults" || status=1
    [ ! -f "$RUN/totals" ] || read -r tests failures errors skipped flakes <"$RUN/totals"
    if [ "$status" -ne 0 ] && [ ! -s "$RUN/faults" ]; then
        for log in "$RUN"/*.log; do
            echo "Maven failed, and named no cause. The end of ${log##*/}:"
            tail -n 10 "$log"
        done >"$RUN/faults"
    fi
    # After another fault, such as the compiler's, this list would only hide the cause.
    [ -s "$RUN/faults" ] || list_untested_modules >"$RUN/faults"
    [ -s "$RUN/faults" ] || check_choice_matched "$tests" >"$RUN/faults"
    if [ -s "$RUN/faults" ] || [ $((failures + errors)) -gt 0 ]; then
        status=1
    fi
    sort -rn "$RUN/classes" >"$RUN/times.txt"
    rm "$RUN/classes"

    section Failures <"$RUN/faults"
    list_skipped | sort - "$RUN/skipped" | section Skipped
    head -n "$SLOWEST_SHOWN" "$RUN/times.txt" | section 'Slowest classes'
    printf '\nThe logs, and the times of all classes, are in %s\n' "${RUN#"$ROOT"/}" >&3
    if [ "$IS_JSON" = true ]; then
        printf '{"tests":%d,"failures":%d,"errors":%d,"skipped":%d,"flakes":%d,"success":%s}\n' \
            "$tests" "$failures" "$errors" "$skipped" "$flakes" "$([ "$status" -eq 0 ] && echo true || echo false)"
    else
        printf 'gavel test: %d tests, %d failures, %d errors, %d skipped, %d flaky: %s\n' \
            "$tests" "$failures" "$errors" "$skipped" "$flakes" "$(verdict "$status" "$tests" "$skipped")"
    fi
    return "$status"
}
