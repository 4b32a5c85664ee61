package io.gavel.ops.seal;

import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;

/**
 * An SQLite file that another process may be writing. It is sealed without a plain copy, for which the nodes' disk may
 * have no room.
 *
 * <p>SQLite writes a page into the file only after its log has it. So the file, and then the log, are a whole database
 * unless the log has begun anew meanwhile, which changes the log's header. Such a copy is made again.
 *
 * <p>A reader holds checkpoints off throughout. The log can still begin anew once, if a checkpoint has just ended. So
 * all attempts share one reader, and the second succeeds.
 */
public record LiveDatabase(Path file)
{
    private static final int LOG_HEADER_BYTES = 32;
    private static final int ATTEMPTS = 5;

    /** It is there only while somebody has the database open, or after a kill. */
    public Path log()
    {
        return Path.of(file + "-wal");
    }

    /** As {@link SealedFile#write}, for the directory that it lies below. */
    public void seal(final Path sealed, final PublicKey owner, final Path dir) throws IOException
    {
        try (Connection reader = Files.exists(log()) ? new SqliteDatabase(file).connectToInspect() : null)
        {
            if (reader != null)
            {
                Sql.execute(reader, "PRAGMA busy_timeout = 10000", "BEGIN");
                Sql.numbers(reader, "SELECT COUNT(*) FROM sqlite_schema");
            }
            for (int attempt = 0; attempt < ATTEMPTS; attempt++)
            {
                if (trySeal(sealed, owner, dir))
                {
                    return;
                }
            }
        }
        catch (final SQLException e)
        {
            throw new IOException(file + " can't be read: " + e.getMessage(), e);
        }
        throw new IOException(file + " has changed too fast during " + ATTEMPTS + " copies");
    }

    private boolean trySeal(final Path sealed, final PublicKey owner, final Path dir) throws IOException
    {
        try
        {
            final String header = logHeader();
            final Object written = Files.getLastModifiedTime(file);
            SealedFile.write(sealed, owner, dir, header.isEmpty() ? List.of(file) : List.of(file, log()));

            // Without a log, a writer may have come and gone.
            return header.equals(logHeader()) && (!header.isEmpty() || written.equals(Files.getLastModifiedTime(file)));
        }
        catch (final NoSuchFileException e)
        {
            if (!log().toString().equals(e.getFile()))
            {
                throw e;
            }
            // Its last writer has closed it meanwhile.
            return false;
        }
    }

    private String logHeader() throws IOException
    {
        if (!Files.exists(log()))
        {
            return "";
        }
        try (InputStream in = Files.newInputStream(log()))
        {
            return HexFormat.of().formatHex(in.readNBytes(LOG_HEADER_BYTES));
        }
    }
}
