# Reads Maven's logs of one run, and prints every fault in them. Any output fails the run, whatever Maven's status was.
# It also writes four files: "totals", "classes" with each class's time, "skipped" for classes that ran no test, and
# "modules" with those that Maven reached and those that it tested.

function fault(text)
{
    sub(/^\[[A-Z]+\] +/, "", text)
    sub(/ *-> \[Help [0-9]+\]$/, "", text)
    if (text != "" && !(text in printed)) {
        printed[text]
        fault_count++
        print substr(text, 1, 500)
    }
}

function count(label)
{
    return match($0, label ": [0-9]+") ? substr($0, RSTART + length(label) + 2, RLENGTH) + 0 : 0
}

FNR == 1 {
    part = module = ""
    log_name = FILENAME
    gsub(/^\.\/|\.log$/, "", log_name)
}

/--- .*\(default-test\) @ / { module = $(NF - 1); print "reached " module >"modules" }

/\] Running io\./ { running[$NF]; reason = "it ended before its first test" }

# Surefire counts no test of a class that is skipped as it sets up, and has no reason. Prerequisites prints one.
/^skipped: / { reason = substr($0, length("skipped: ") + 1) }

/Tests run: .*Time elapsed: .* -- in / {
    delete running[$NF]
    seconds = $0
    gsub(/.*Time elapsed: | s .*|,/, "", seconds)
    printf "%7.1f s  %-7s %-20s %s\n", seconds, log_name, module, $NF >"classes"
    if (count("Failures") + count("Errors") > 0) {
        failed_classes[$NF]
    } else if (count("Tests run") == 0) {
        sub(/.*\./, "")
        print $0 ": " reason " (the whole class)" >"skipped"
    }
    next
}

# A module's totals. Flakes are tests that failed, and passed when Maven was told to run them again.
/\] Tests run: [0-9]+, Failures: [0-9]+, Errors: [0-9]+, Skipped: [0-9]+(, Flakes: [0-9]+)?$/ {
    print "tested " module >"modules"
    tests += count("Tests run")
    failures += count("Failures")
    errors += count("Errors")
    skipped += count("Skipped")
    flakes += count("Flakes")
    if (part == "results") {
        split("", failed_classes)
    }
    part = ""
    next
}

/^\[DRILL\] .* FAILED$/ { fault("the drill " $2 " failed: ./gavel test --only " $2) }

# The compiler's and Checkstyle's findings. Warnings are errors in this build.
/^\[(ERROR|WARN|WARNING)\] \/.*\.(java|properties):/ { findings[++finding_count] = $0 }

/^\[ERROR\] (Failures|Errors): *$/ { part = "results"; next }
part == "results" && /^\[ERROR\] / { fault($0); lines_left = 5; next }
part == "results" && !/^\[(INFO|WARNING)\]/ && lines_left-- > 0 { print "  " substr($0, 1, 200) }

/^\[ERROR\] There was a timeout/ { fault("the JVM of " module " ran out of time") }

/^\[INFO\] BUILD FAILURE|^\[ERROR\] Re-run Maven/ { has_build_failed = 1 }

# Maven's last words on a module. Of a JVM that ended early, only the first line tells something.
/^\[ERROR\] Failed to execute goal/ {
    has_build_failed = 1
    part = /surefire/ ? "" : "goal"
    if (!/There are test failures/) {
        fault($0)
    }
    next
}
/^\[ERROR\] (The forked VM terminated|Process Exit Code)/ { fault($0) }
/^\[ERROR\] (-> \[Help|To see the full stack trace)/ { part = "" }
part == "goal" && /^\[ERROR\] / { fault($0) }

END {
    for (i = 1; has_build_failed && i <= finding_count; i++) {
        fault(findings[i])
    }
    for (name in failed_classes) {
        fault(name " failed")
    }
    for (name in running) {
        fault(name " began and did not end")
    }
    if (has_build_failed && fault_count == 0) {
        fault("Maven failed, as its log says")
    }
    print tests + 0, failures + 0, errors + 0, skipped + 0, flakes + 0 >"totals"
}
