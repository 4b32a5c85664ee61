package io.gavel.ops.storage;

import io.gavel.cluster.storage.LogAudit;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Progress;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Holds the nodes of a venue against their log and against each other. */
@Command(
    name = "audit",
    description = "Replay the logs of stopped nodes, and check that their logs, events and snapshots agree.")
public final class AuditCommand extends GavelCommand
{
    @Parameters(arity = "1..*", paramLabel = "DIR",
        description = "Data directories of the nodes of one venue (gavel.data.dir).")
    private List<Path> directories;

    @Override
    public Integer call()
    {
        final LogAudit.Result result;
        try (Progress progress = new Progress(output))
        {
            result = LogAudit.runOn(directories, progress);
        }
        output.print(AuditReport.document(result), AuditReport.text(result));
        return result.isClean() ? 0 : Errors.FAILED;
    }
}
