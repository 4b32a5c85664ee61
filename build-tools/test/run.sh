# shellcheck shell=bash
# Runs ./gavel test. The launcher reads this file and calls run_tests. The functions fail, use_maven, maven, prepare_jvm
# and those of the ahead-of-time cache are the launcher's. docs/internals/testing.md describes the tiers.

# shellcheck source=build-tools/test/options.sh
. "$ROOT/build-tools/test/options.sh"
# shellcheck source=build-tools/test/report.sh
. "$ROOT/build-tools/test/report.sh"

RUNS_KEPT=10

# Makes RUN, the folder for this run's logs, and removes the oldest of those folders.
open_run()
{
    local runs i
    mkdir -p "$ROOT/.gavel/tests"
    RUN=$(mktemp -d "$ROOT/.gavel/tests/run-$(date +%Y%m%d-%H%M%S)-XXXX") || fail "can't write to $ROOT/.gavel/tests"
    : >"$RUN/started"
    runs=("$ROOT"/.gavel/tests/run-*)
    for ((i = 0; i < ${#runs[@]} - RUNS_KEPT; i++)); do
        rm -rf "${runs[i]}"
    done
}

# Makes PASSED, the list of what has passed. Each choice of tests has its own, as a share has only a part of a class.
open_passed_list()
{
    PASSED=$ROOT/.gavel/tests/passed-$(printf '%s\n' "${ARGUMENTS[@]}" "$ONLY" | cksum | tr -cd '0-9').txt
    if [ "$IS_RESUMED" = true ]; then
        touch "$PASSED"
        say "leaving out what has passed before: $(grep -c . "$PASSED") classes and drills"
    else
        : >"$PASSED"
        say 'if this run stops, the same command with --resume goes on'
    fi
    ARGUMENTS+=(-Dtests.passed="$PASSED")
}

# The tests' child processes start from the jars' ahead-of-time cache.
share_aot_cache()
{
    can_use_aot_cache || return 0
    prepare_jvm ops
    use_aot_cache node
    [ ! -s "${AOT_CACHE:-}" ] || ARGUMENTS+=(-Dtests.child.cache="$AOT_CACHE" -Dtests.child.classpath="$CLASS_PATH")
}

# Usage: logged_maven LOG ARGUMENT...
logged_maven()
{
    local log=$1
    shift
    maven "$@" 2>&1 | tee "$RUN/$log.log" | show_progress "$log"
}

# The same for tests that are compiled already. It goes on after a module has failed. Maven's status is then 0, so the
# summary has to find the failure in the log. Incremental compiling is off, as each lane would rewrite Maven's list of
# sources. A lane that read half of that list would delete the classes that another is about to test.
test_compiled()
{
    local log=$1
    shift
    logged_maven "$log" test --fail-never -Dcheckstyle.skip -Denforcer.skip -Dmaven.main.skip -Dmaven.resources.skip \
        -Dcodecs.skip -Dmaven.compiler.useIncrementalCompilation=false "$@"
}

# Tests one lane's modules, each in one JVM. The poms say which lane a module is in. Lanes that share a module must
# not share Surefire's folder, which each deletes at its end.
test_lane()
{
    local lane=$1 other skipped=() status=0
    for other in 1 2 3; do
        [ "$other" = "$lane" ] || skipped+=("-Dtests.skip.lane$other")
    done
    test_compiled "lane-$lane" -DforkCount=1 -Dtests.fork="$lane" -DtempDir="surefire-$lane" \
        "${ARGUMENTS[@]}" "${skipped[@]}" || status=1
    say "lane $lane has ended"
    return $status
}

# Maven alone would test one module after the other, and leave a core idle at the end of each. More JVMs for a module
# would each load and compile the same classes. The lanes are one pipeline so that Ctrl-C reaches them all.
test_in_lanes()
{
    logged_maven build -V test-compile "${ARGUMENTS[@]}" || return 1
    test_lane 1 | test_lane 2 | test_lane 3
}

# For those who choose tests with Maven's own arguments.
test_in_one_call()
{
    logged_maven maven -V test "${ARGUMENTS[@]}"
}

# The long tier's drills and benchmarks need the machine for themselves, so it has no lanes.
test_at_length()
{
    local status=0
    if [ "$ONLY" != next-schemas ]; then
        logged_maven build -V test-compile "${ARGUMENTS[@]}" || return 1
        test_compiled tests "${ARGUMENTS[@]}" || status=1
    fi
    if has_next_schemas && ! grep -qx next-schemas "$PASSED"; then
        try_next_schemas || status=1
    fi
    return $status
}

# Its output is not named *.log, so that the summary does not count the tests of its copy.
try_next_schemas()
{
    say 'next-schemas: building and testing a copy with newer schemas'
    if "$ROOT/build-tools/next-schemas" >"$RUN/next-schemas.out" 2>&1 </dev/null; then
        say 'passed  next-schemas'
        note_passed next-schemas
    else
        say 'FAILED  next-schemas'
        { echo 'build-tools/next-schemas failed. The end of next-schemas.out:'; tail -n 20 "$RUN/next-schemas.out"; } \
            >>"$RUN/faults"
        return 1
    fi
}

# Maven finds no fault in a misspelt name, as most modules lack any one class.
check_named_classes_ran()
{
    local name
    [ -f "$RUN/tests.log" ] || return 0
    for name in ${ONLY//,/ }; do
        [[ $name = [A-Z]* ]] || continue
        cat "$RUN/tests.log" "$PASSED" | grep -aE "^(.*\] Running )?io\..*\.${name%%#*}\$" >/dev/null ||
            echo "--only $name: no class of that name has such a test of the long tier" >>"$RUN/faults"
    done
}

# Progress and summary go to descriptor 3. That is standard error with --json, which leaves standard output to the JSON.
run_tests()
{
    local status=0
    read_options "$@"
    if [ "$IS_JSON" = true ]; then exec 3>&2; else exec 3>&1; fi
    use_maven
    open_run
    say "the logs are in ${RUN#"$ROOT"/}"
    PASSED=/dev/null
    [ "$RUNNER" != test_at_length ] || open_passed_list
    [ "$WANTS_CACHE" = false ] || share_aot_cache
    "$RUNNER" || status=1
    check_named_classes_ran
    summarize $status
}
