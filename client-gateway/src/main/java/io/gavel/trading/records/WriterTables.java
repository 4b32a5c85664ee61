package io.gavel.trading.records;

import io.gavel.database.Database;
import io.gavel.database.Sql;
import io.gavel.process.Threads;
import org.agrona.CloseHelper;

import java.sql.Connection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * The tables as their writer reaches them. Another thread has the writer's connection while it commits. The writer goes
 * on meanwhile: it looks older rows up over a second connection, and waits only to change a table at once.
 */
final class WriterTables implements AutoCloseable
{
    private final Database database;
    private final Sql own;
    private final ExecutorService committer = Executors.newSingleThreadExecutor(Threads.daemons("records-commit"));
    private CompletableFuture<Void> committing = CompletableFuture.completedFuture(null);
    // Whether the present transaction, and the one being committed, may have changes that the writer does not remember.
    private boolean hasUncachedChanges;
    private boolean commitsUncachedChanges;
    private Connection second;
    private Sql committed;

    WriterTables(final Database database, final Connection connection)
    {
        this.database = database;
        own = Sql.caching(connection);
    }

    /** Waits for a commit that is under way, and fails with it. */
    void awaitCommit()
    {
        committing.join();
    }

    /** The present transaction, to change or to read. */
    Sql now()
    {
        awaitCommit();
        onUncachedChanges();
        return own;
    }

    /** The present transaction has changes that the writer does not remember. */
    void onUncachedChanges()
    {
        hasUncachedChanges = true;
    }

    /** To read rows of which the writer remembers no change. */
    Sql unchanged()
    {
        // A writer that has lost a shared database would read rows of its own future over a second connection.
        if (committing.isDone() || commitsUncachedChanges || database.isShared())
        {
            awaitCommit();
            return own;
        }
        return null == committed ? connect() : committed;
    }

    private Sql connect()
    {
        Sql.run("cannot read the records", () ->
        {
            second = database.connect();
            // A transaction that stayed open would keep the file's log from being used again.
            second.setAutoCommit(true);
        });
        committed = Sql.caching(second);
        return committed;
    }

    boolean isCommitting()
    {
        return !committing.isDone();
    }

    /** Ends the present transaction by work that another thread does. */
    CompletableFuture<Void> commitBehind(final Consumer<Sql> work)
    {
        awaitCommit();
        commitsUncachedChanges = hasUncachedChanges;
        hasUncachedChanges = false;
        committing = CompletableFuture.runAsync(() -> work.accept(own), committer);
        return committing;
    }

    /** Waits for a commit that is under way. Where that fails, its events come again, and so does the failure. */
    @Override
    public void close()
    {
        committing.exceptionally(failure -> null).join();
        committer.shutdown();
        CloseHelper.quietClose(second);
    }
}
