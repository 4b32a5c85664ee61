# shellcheck shell=bash disable=SC2034
# Turns the arguments of ./gavel test into Maven's ARGUMENTS, and chooses the RUNNER, a function of run.sh.

# The JUnit tags that a tier leaves out. Tiers only exclude, so that -Dgroups can choose within them.
excluded_from()
{
    case $1 in
        quick) echo 'slow|long' ;;
        first) echo '(slow&!everyday)|long' ;;
        system) echo '!slow|everyday|long' ;;
        first-and-system) echo long ;;
        long) echo '!long' ;;
        all) echo none ;;
    esac
}

choose_share()
{
    if [[ ! $1 =~ ^([1-9][0-9]{0,3})/([1-9][0-9]{0,3})$ ]] || ((BASH_REMATCH[1] > BASH_REMATCH[2])); then
        fail "--share $1: expected K/N, with K from 1 to N, as in --share 3/16" 2
    fi
    SHARE=$1
    ARGUMENTS+=(-Dtests.share="$1")
}

# A name with a capital letter in front is a class, and any other a drill.
choose_names()
{
    local name classes='' drills='' pattern='^[A-Za-z][A-Za-z0-9#-]*(,[A-Za-z][A-Za-z0-9#-]*)*$'
    [[ $ONLY =~ $pattern ]] ||
        fail "--only $ONLY: expected names of classes or drills, as in --only CrashTest,leader-kill" 2
    [ -z "$SHARE" ] || fail '--only and --share both choose tests: give one of them' 2
    for name in ${ONLY//,/ }; do
        case $name in
            next-schemas) ;;
            [[:upper:]]*) classes+=,$name ;;
            *) drills+=,$name ;;
        esac
    done
    if [ -n "$drills" ]; then
        classes+=,EveryDrillTest
        ARGUMENTS+=(-Dtests.drills="${drills#,}")
    fi
    ARGUMENTS+=(-Dtest="${classes#,}" -Dsurefire.failIfNoSpecifiedTests=false)
}

# build-tools/next-schemas is no JUnit test. It runs with the whole long tier, with its last share, and by name.
has_next_schemas()
{
    if [ -n "$ONLY" ]; then
        [[ ,$ONLY, = *,next-schemas,* ]]
    else
        [ "$IS_PICKED" = false ] && [ "${SHARE%/*}" = "${SHARE#*/}" ]
    fi
}

read_options()
{
    local tier='' default_tier=first has_names=false for_maven=()
    ARGUMENTS=() RUNNER=test_in_lanes SHARE='' ONLY=''
    IS_JSON=false IS_PICKED=false IS_RESUMED=false WANTS_CACHE=true
    while [ $# -gt 0 ]; do
        case $1 in
            --json) IS_JSON=true ;;
            --resume) IS_RESUMED=true ;;
            --quick | --system | --long) tier=${1#--} ;;
            --all)
                tier=all
                ARGUMENTS+=(-Dflow.seeds=1000 -Dsimulation.seeds=3000 -Dtests.method.seconds=3600) ;;
            --share=* | --only=*)
                set -- "${1%%=*}" "${1#*=}" "${@:2}"
                continue ;;
            --share)
                shift
                choose_share "${1:-}" ;;
            --only)
                shift
                has_names=true
                ONLY=${1:-} ;;
            -pl* | --projects* | -rf* | --resume-from* | -Dtest=* | -Dgroups=*)
                IS_PICKED=true
                for_maven+=("$1") ;;
            # Only a system test reads them.
            -Dgavel.fix.definitions=*)
                default_tier=first-and-system
                for_maven+=("$1") ;;
            *)
                [[ $1 = -D* && $1 != -DforkCount=* ]] || RUNNER=test_in_one_call
                for_maven+=("$1") ;;
        esac
        shift
    done
    [ "$has_names" = false ] || choose_names
    [ -z "$SHARE$ONLY" ] || tier=long
    if [ "$IS_PICKED" = true ]; then
        RUNNER=test_in_one_call
        default_tier=first-and-system
    fi
    choose_tier "${tier:-$default_tier}"
    # Last, as the last value of a property wins.
    ARGUMENTS+=(${for_maven[@]+"${for_maven[@]}"})
    EXPECTED_MODULES=$(expected_modules)
}

skips_tests()
{
    local pattern=' -D(skipTests|maven\.test\.skip)(=true)? '
    [[ " ${ARGUMENTS[*]} " =~ $pattern ]]
}

# With these arguments, Maven's output has no totals that the summary can read.
hides_totals()
{
    local pattern=' (-q|--quiet|-l |--log-file|-T|--threads)'
    [[ " ${ARGUMENTS[*]} " =~ $pattern ]]
}

# Which modules must have their totals in the logs: all, those that Maven reached, or none.
expected_modules()
{
    local arguments=" ${ARGUMENTS[*]} "
    local chooses_classes=' -D(test=|surefire\.(in|ex)cludes)'
    local chooses_modules=' (-pl|--projects|-rf|--resume-from|-N|--non-recursive|-f |--file)'
    if [[ $arguments =~ $chooses_classes ]] || skips_tests || hides_totals; then
        echo none
    elif [[ $arguments =~ $chooses_modules ]]; then
        echo reached
    else
        echo all
    fi
}

choose_tier()
{
    ARGUMENTS+=(-Dtests.excluded="$(excluded_from "$1")")
    [ "$1" != long ] || ARGUMENTS+=(-DforkCount=1)
    if [ "$1" = long ] || [ "$1" = all ]; then
        RUNNER=test_at_length
        # All drills are in one module.
        ARGUMENTS+=(-Dtests.module.seconds=28800)
    elif [ "$IS_RESUMED" = true ]; then
        fail '--resume goes on with a run of --long, --share, --only or --all: give the arguments of that run too' 2
    fi
    # Who picks a few tests would wait longer for the jars and their cache than for those tests.
    if [ "$1" = quick ] || [ "$IS_PICKED" = true ] || [ -n "$ONLY" ]; then
        WANTS_CACHE=false
    fi
}
