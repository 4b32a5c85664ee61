package io.gavel.ops.ledger;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ServiceLoader;

/** What the core's commands ask of the reporter. The optional module {@code ops/reports} implements it. */
public interface ReporterPlugin
{
    /** The file of the ledger, in a reporter's directory. */
    String LEDGER_FILE = "ledger.db";

    /** The folder of the days' files, in a reporter's directory. */
    String DAYS_FOLDER = "days";

    /** A reporter that runs in this JVM until it is closed. */
    interface Running extends AutoCloseable
    {
        /** The last event that its ledger has. */
        long eventSeq();

        @Override
        void close();
    }

    /**
     * Finds the plugin on the class path.
     *
     * @throws CommandFailure in a build of the core alone.
     */
    static ReporterPlugin load()
    {
        return ServiceLoader.load(ReporterPlugin.class).findFirst().orElseThrow(() ->
            new CommandFailure("this build has no reporter, and so can't read a ledger: use ./gavel, which has one"));
    }

    /**
     * Opens nothing yet.
     *
     * @param place a reporter's directory, or the JDBC URL of its PostgreSQL database.
     * @throws IllegalArgumentException for another URL, or one with a password.
     */
    LedgerAccess ledgerAt(String place);

    /** Starts a reporter that follows a venue, and keeps its ledger in a directory. */
    Running launch(Path directory, Members members, ArchiveCredentials credentials) throws IOException;
}
