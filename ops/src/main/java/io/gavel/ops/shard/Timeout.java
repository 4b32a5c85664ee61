package io.gavel.ops.shard;

import io.gavel.ops.cli.DurationConverter;
import picocli.CommandLine.Option;

import java.time.Duration;

/** How long a command waits for work that takes several shards. A mixin. */
final class Timeout
{
    @Option(names = "--timeout", paramLabel = "DURATION", defaultValue = "10m", converter = DurationConverter.class,
        description = "Stop waiting after this time (default: ${DEFAULT-VALUE}). The command can be repeated.")
    Duration duration;
}
