package io.gavel.ops.console;

import io.gavel.client.ConnectAttempt;
import io.gavel.client.Connected;
import io.gavel.client.ConnectionListener;
import io.gavel.client.Disconnection;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.Staff;
import io.gavel.client.StaffLogon;
import io.gavel.client.query.Futures;
import io.gavel.engine.admin.Permissions;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import io.gavel.venue.ArchiveCredentials;
import org.agrona.CloseHelper;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Somebody who is logged on. All his browsers share one session with the venue. For any thread. */
final class Person implements AutoCloseable, ConnectionListener
{
    private static final long RECONNECT_SECONDS = 3;
    // Fewer than the SDK takes before it gives up.
    private static final int REFUSALS_MAX = 15;
    private static final System.Logger LOGGER = System.getLogger(Person.class.getName());

    private final String name;
    private final GavelClient.Context context;
    // Null where he logs on by his password.
    private final Pass pass;
    private final boolean isConsole;
    private volatile LogonKind kind = LogonKind.PERSON;
    private volatile Role role;
    private volatile GavelClient client;
    private volatile boolean isConnected;
    // Completes when the SDK has found the next leader, or has had the time for it.
    private volatile CompletableFuture<Void> reconnection = CompletableFuture.completedFuture(null);
    private volatile boolean isEnded;
    private volatile boolean isRevoked;
    // Since he was last connected.
    private final AtomicInteger refusals = new AtomicInteger();

    /** Shard 0 says who he is. Another shard may be down, or may not have got his new password or his pass yet. */
    private final class OtherShard implements ConnectionListener
    {
        @Override
        public void onLogonRefused(final ConnectAttempt attempt)
        {
            if (pass != null)
            {
                pass.renewSoon();
            }
        }
    }

    /** The role is the one that he had last, or null. It counts until the venue answers. */
    Person(final String name, final Role role, final GavelClient.Context context)
    {
        this(name, role, context, null, false);
    }

    /** Somebody for whom the console vouches. */
    Person(final String name, final Role role, final Console.Settings settings, final Pass pass)
    {
        this(name, role, settings.logon(pass.secret().toCharArray()), pass, false);
    }

    private Person(
        final String name, final Role role, final GavelClient.Context context, final Pass pass, final boolean isConsole)
    {
        this.pass = pass;
        this.isConsole = isConsole;
        this.name = name;
        this.role = role;
        this.context = context.participant(name).connectionListener(this)
            .allShards((shard, shardId) -> shard.connectionListener(new OtherShard()))
            .restoreListener(restore -> LOGGER.log(System.Logger.Level.INFO, "session of " + name + ": " + restore))
            .errorHandler(error -> LOGGER.log(System.Logger.Level.DEBUG, "session of " + name, error));
    }

    static Person ofConsole(final Console.Settings settings)
    {
        return new Person(settings.ownName, null, settings.logon(settings.ownPassword.clone()), null, true);
    }

    /**
     * Renews his pass, and logs on to the venue unless that was done. From then on the SDK connects again by itself.
     *
     * @return false where the venue does not answer. Where it refuses, he {@link #isEnded()}.
     */
    boolean connect()
    {
        GavelClient connected = null;
        try
        {
            if (pass != null && !isEnded)
            {
                pass.renewIfDue();
            }
            if (client != null)
            {
                // The venue keeps a program's sessions when it begins to demand more of people.
                if (kind == LogonKind.SERVICE && isConnected)
                {
                    checkPasswordIsEnough(client);
                }
                return true;
            }
            connected = GavelClient.connect(context);
            role = Call.await(connected.self()).role();
            if (pass == null && (isConsole || Permissions.seesAll(role)))
            {
                checkPasswordIsEnough(connected);
            }
            client = connected;
            if (isEnded || !(isConsole ? kind == LogonKind.CONSOLE : Permissions.seesAll(role)))
            {
                close();
            }
        }
        catch (final LogonRefusedException e)
        {
            role = null;
            revoke();
        }
        catch (final GavelException | CompletionException | ApiException e)
        {
            CloseHelper.close(connected);
            if (isConsole && e.getCause() instanceof QueryRejectedException ||
                e instanceof ApiException refusal && refusal.httpStatus() == 403)
            {
                LOGGER.log(System.Logger.Level.INFO, "the venue refuses " + name + ": " + e.getMessage());
                revoke();
                return true;
            }
            LOGGER.log(System.Logger.Level.DEBUG, "the venue does not answer " + name, e);
            return false;
        }
        return true;
    }

    // The venue also takes a pass for the command line, and a program's password. Neither proves a person.
    private void checkPasswordIsEnough(final GavelClient connected)
    {
        final Staff staff = Call.await(Futures.untilActivated(connected.operator().staff().list(),
            () -> CompletableFuture.completedFuture(null)));
        if (staff == null)
        {
            return;
        }
        for (final StaffLogon logon : staff.logons().stream().filter(each -> each.name().equals(name)).toList())
        {
            kind = logon.kind();
            if (logon.needsPass() || kind == LogonKind.SERVICE && staff.isDemanded())
            {
                revoke();
            }
        }
    }

    /** Null where he has logged on by his password. */
    Pass pass()
    {
        return pass;
    }

    boolean isEmergency()
    {
        return kind == LogonKind.EMERGENCY;
    }

    /** By what he reads the nodes' archives. */
    ArchiveCredentials credentials()
    {
        return context.archiveCredentials();
    }

    String name()
    {
        return name;
    }

    /** Null where the venue refused him. */
    Role role()
    {
        return role;
    }

    boolean isConnected()
    {
        return isConnected && client != null;
    }

    boolean isEnded()
    {
        return isEnded;
    }

    /** The password or the role that he logged on with does not hold any more. */
    void revoke()
    {
        isRevoked = true;
        isEnded = true;
    }

    boolean isRevoked()
    {
        return isRevoked;
    }

    /** Waits out a change of the leader. In a longer outage it refuses at once. */
    GavelClient client()
    {
        reconnection.join();
        if (!isConnected())
        {
            throw venueAway();
        }
        return client;
    }

    /** For what stops trading: any shard will do, if shard 0 is out of reach. */
    GavelClient clientOfAnyShard()
    {
        final GavelClient known = client;
        return known != null && known.isSharded() &&
            ShardCalls.outOfReach(known).size() < known.shards().placement().map().count() ? known : client();
    }

    static ApiException venueAway()
    {
        return new ApiException(503, "VENUE_AWAY", "the venue does not answer: the overview says why");
    }

    @Override
    public void onConnected(final Connected connected)
    {
        isConnected = true;
        refusals.set(0);
        reconnection.complete(null);
        // The venue ends the sessions of who gets another role, and the SDK logs on again.
        if (client != null)
        {
            client.self().thenAccept(self ->
            {
                if (self.role() != role)
                {
                    revoke();
                }
            });
        }
    }

    @Override
    public void onDisconnected(final Disconnection disconnection)
    {
        if (isConnected)
        {
            reconnection = new CompletableFuture<Void>().completeOnTimeout(null, RECONNECT_SECONDS, TimeUnit.SECONDS);
        }
        isConnected = false;
    }

    @Override
    public void onLogonRefused(final ConnectAttempt attempt)
    {
        if (pass == null || refusals.incrementAndGet() > REFUSALS_MAX)
        {
            revoke();
        }
        else
        {
            // It may only have run out during an outage. The renewal tells.
            pass.renewSoon();
        }
    }

    @Override
    public void onFenced()
    {
        isEnded = true;
    }

    @Override
    public void close()
    {
        isEnded = true;
        CloseHelper.close(client);
        if (pass != null)
        {
            pass.end();
        }
    }
}
