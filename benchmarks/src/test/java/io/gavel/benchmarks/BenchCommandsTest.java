package io.gavel.benchmarks;

import io.gavel.ops.Gavel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

import java.io.PrintWriter;
import java.io.Writer;

@Tag("slow")
class BenchCommandsTest
{
    @Test
    void shouldShowAnExampleOfEachBenchmarkThatIsUnderstood()
    {
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        final CommandLine gavel = Gavel.commandLine(nowhere, nowhere);
        gavel.getSubcommands().get("bench").getSubcommands().forEach((name, command) ->
        {
            final String example = command.getUsageMessage().lines().map(String::strip)
                .filter(line -> line.startsWith("./gavel bench " + name)).findFirst().orElseThrow();
            gavel.parseArgs(example.substring("./gavel ".length()).split(" "));
        });
    }
}
