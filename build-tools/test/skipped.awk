# Reads Surefire's XML reports, and prints each reason for which tests of a class were skipped, with their number.

function attribute(name,    text)
{
    if (!match($0, " " name "=\"[^\"]*\"")) {
        return ""
    }
    text = substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
    gsub(/&quot;/, "\"", text)
    gsub(/&apos;/, "'", text)
    gsub(/&lt;/, "<", text)
    gsub(/&gt;/, ">", text)
    gsub(/&amp;/, "\\&", text)
    return text
}

/^ *<testcase / {
    class = attribute("classname")
    sub(/.*\./, "", class)
}

# A disabled test has its reason in an attribute, and an aborted one in the first line of its stack trace.
/^ *<skipped/ {
    reason = attribute("message")
    if (reason == "" && match($0, /Exception: /)) {
        reason = substr($0, RSTART + RLENGTH)
    }
    sub(/^(Assumption failed: )?(skipped: )?/, "", reason)
    counts[class ": " (reason == "" ? "no reason was given" : reason)]++
}

END {
    for (line in counts) {
        print line (counts[line] > 1 ? " (" counts[line] " tests)" : "")
    }
}
