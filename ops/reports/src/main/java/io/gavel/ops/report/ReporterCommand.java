package io.gavel.ops.report;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.ConsumerOption;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ServerCommand;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.cli.StoreSizeConverter;
import io.gavel.reporter.Reporter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Runs the reporter in the foreground, until it is asked to end. */
@Command(name = "reporter",
    description = "Run the reporter, which books trades and payments in a database and writes daily files.")
public final class ReporterCommand extends ServerCommand
{
    @Mixin
    private ConsumerOption consumer;

    @Mixin
    private ShardOption shard;

    @Option(names = "--data", required = true, paramLabel = "DIR",
        description = "Directory for the ledger and the days' files.")
    private Path data;

    @Option(names = "--database", paramLabel = "JDBC-URL",
        description = "A PostgreSQL database for the ledger (default: a file in --data).")
    private String database;

    @Option(names = "--events-days", paramLabel = "N",
        description = "Days that the events behind orders and surveillance are kept; 0 for ever (default: 30).")
    private Integer eventsDays;

    @Option(names = "--events-size", paramLabel = "SIZE", converter = StoreSizeConverter.class,
        description = "How much disk the events of past days may take, or unlimited (default: 16g).")
    private Long eventsBytes;

    @Option(names = "--space-min", paramLabel = "SIZE", converter = StoreSizeConverter.class, defaultValue = "1g",
        description = "Pause while the disk of --data has less free space than this (default: ${DEFAULT-VALUE}).")
    private long freeBytesMin;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final Reporter reporter = Reporter.launch(context());
        final BlockingQueue<String> stops = new LinkedBlockingQueue<>();
        reporter.stopped().thenAccept(stops::add);
        serve("reporter", reporter, reporter::close, () ->
        {
            output.print(Output.object().put("data", data.toString()), "reporter writing to " + data);
            final String stop = stops.poll(lifeMs(), TimeUnit.MILLISECONDS);
            if (null != stop)
            {
                throw new CommandFailure(stop);
            }
        });
        return 0;
    }

    private Reporter.Context context() throws IOException
    {
        final Reporter.Context context = new Reporter.Context().directory(data).freeBytesMin(freeBytesMin)
            .eventsKept(StoreSizeConverter.retention("--events-days", eventsDays, eventsBytes, output))
            .consumer(consumer.name()).venue(venue.members(output), venue.followerCredentials(output));
        return null == database ? context : output.checked("--database", () -> context.database(database));
    }
}
