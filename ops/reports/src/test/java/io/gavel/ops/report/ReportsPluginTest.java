package io.gavel.ops.report;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.ledger.LedgerAccess;
import io.gavel.ops.ledger.ReporterPlugin;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.ledger.Ledger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReportsPluginTest
{
    // Otherwise a folder's backup would leave the ledger out.
    @Test
    void shouldHaveTheFilesThatTheCoreExpects()
    {
        assertEquals(ReporterPlugin.LEDGER_FILE, Ledger.FILE_NAME);
        assertEquals(ReporterPlugin.DAYS_FOLDER, Reporter.DAYS);
    }

    @Test
    void shouldNameTheLedgerThatIsMissing(@TempDir final Path directory)
    {
        final LedgerAccess ledger = ReporterPlugin.load().ledgerAt(directory.toString());

        final String message = assertThrows(CommandFailure.class, ledger::eventSeq).getMessage();

        assertTrue(message.contains(directory.toString()), message);
    }
}
