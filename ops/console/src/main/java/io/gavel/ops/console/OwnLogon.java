package io.gavel.ops.console;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.StaffDesk;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.Rejections;
import io.gavel.schema.LogonKind;
import io.gavel.venue.Epochs;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The console's own session with the venue, by which it vouches for people. For any thread. */
final class OwnLogon implements AutoCloseable
{
    private final Console.Settings settings;
    private final CompletableFuture<Void> firstTry = new CompletableFuture<>();
    private volatile Person self;
    private volatile boolean isClosed;

    OwnLogon(final Console.Settings settings)
    {
        this.settings = settings;
        self = Person.ofConsole(settings);
    }

    /** Logs on, and does so again after a refusal, as an operator may have mended its cause. For one thread. */
    void connect()
    {
        final Person next = self.isEnded() ? Person.ofConsole(settings) : self;
        if (next != self)
        {
            self.close();
        }
        try
        {
            next.connect();
        }
        finally
        {
            self = next;
            firstTry.complete(null);
        }
        if (isClosed)
        {
            next.close();
        }
    }

    /** Throws an {@link ApiException}: 503 while the venue is away, and 502 where it does not take the console. */
    StaffDesk desk(final String why)
    {
        firstTry.join();
        if (self.isEnded())
        {
            throw new ApiException(502, "NO_OWN_LOGON", "the venue refuses the console's own logon " + self.name() +
                ": it needs its password, the kind " + LogonKind.CONSOLE + ", and a --connection to itself");
        }
        return self.clientOfAnyShard().operator().because(why).staff();
    }

    /** A clause for an operator, while the venue refuses it. */
    Optional<String> problem()
    {
        return Optional.of("the venue refuses its own logon " + self.name()).filter(_ -> self.isEnded());
    }

    /** Of shard 0, which decides how staff log on. */
    CompletableFuture<Epochs> epochs()
    {
        final GavelClient client = self.clientOfAnyShard();

        return (client.isSharded() ? client.shard(0) : client).epochs();
    }

    /** The result of a command. Throws 403 where the venue has rejected it. */
    static long result(final AdminReport report)
    {
        if (report.isRejected())
        {
            throw new ApiException(403, report.rejectReason().name(), Rejections.sentence(report.rejectReason()));
        }
        return report.resultId();
    }

    @Override
    public void close()
    {
        isClosed = true;
        self.close();
        firstTry.complete(null);
    }
}
