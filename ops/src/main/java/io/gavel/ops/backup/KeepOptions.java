package io.gavel.ops.backup;

import io.gavel.cluster.config.Keep;
import io.gavel.cluster.config.RetentionLimits;
import io.gavel.ops.cli.Output;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** What a backup keeps. A mixin. */
final class KeepOptions
{
    @Option(names = "--retention", defaultValue = "auto", paramLabel = "auto|on|off",
        description = "Whether the limits below hold; auto is off for an upgraded venue (default: ${DEFAULT-VALUE}).")
    private String mode;

    @Option(names = "--keep-age", defaultValue = "30d", paramLabel = "AGE",
        description = "Older log, snapshots and events are deleted; or unlimited (default: ${DEFAULT-VALUE}).")
    private String age;

    @Option(names = "--keep-log-size", defaultValue = "256g", paramLabel = "SIZE",
        description = "Log that is kept; or unlimited (default: ${DEFAULT-VALUE}).")
    private String logSize;

    @Option(names = "--keep-snapshots-size", defaultValue = "64g", paramLabel = "SIZE",
        description = "Snapshots that are kept, together; or unlimited (default: ${DEFAULT-VALUE}).")
    private String snapshotsSize;

    @Option(names = "--keep-events-size", defaultValue = "256g", paramLabel = "SIZE",
        description = "Events that are kept; or unlimited (default: ${DEFAULT-VALUE}).")
    private String eventsSize;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    RetentionLimits limits(final Output output)
    {
        output.checkValue("--retention", mode, List.of("auto", "on", "off").contains(mode), "auto, on or off");
        final long ageMs = read("--keep-age", age, Keep::parseAge, output);
        return new RetentionLimits(RetentionLimits.Mode.valueOf(mode.toUpperCase(Locale.ROOT)),
            new Keep(ageMs, read("--keep-log-size", logSize, Keep::parseSize, output)),
            read("--keep-snapshots-size", snapshotsSize, Keep::parseSize, output),
            new Keep(ageMs, read("--keep-events-size", eventsSize, Keep::parseSize, output)), 0);
    }

    /** Whether the caller has named a limit. */
    boolean areGiven()
    {
        return command.commandLine().getParseResult().matchedOptions().stream()
            .anyMatch(option -> option.longestName().startsWith("--keep-"));
    }

    private static long read(
        final String flag, final String text, final ToLongFunction<String> parser, final Output output)
    {
        return output.checked(flag + " " + text, () -> parser.applyAsLong(text));
    }
}
