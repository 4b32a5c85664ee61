package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.gateway.Authority;
import io.gavel.gateway.Certificates;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.fix.SessionRegistry;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.keys.NewKey;
import io.gavel.venue.Members;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The client gateway of a {@link LocalVenue}: a process of {@code client-gateway serve}. Any thread may call. */
public final class LocalClientGateway
{
    private static final long POLL_MS = 50;

    private final String name;
    private final VenueContext context;
    private final VenueChildren children;
    private final Path directory;
    private final URI uri;
    private final ChildProcess process;
    private final String masterSecret = Secrets.random() + Secrets.random();
    private volatile int participantId;

    LocalClientGateway(
        final String name, final VenueContext context, final VenueChildren children, final Path directory,
        final URI uri)
    {
        this.name = name;
        this.context = context;
        this.children = children;
        this.directory = directory;
        this.uri = uri;
        process = new ChildProcess("client gateway", context.clientGatewayHeap, FolderProcess.CLIENT_GATEWAY,
            file(".arguments"), file(".log"), context.clientGateway(), context.aotCache());
    }

    /** Adds the gateway's participant to a venue that has a leader, and starts the process. */
    void start(final LocalVenue venue, final GavelClient operator) throws IOException, InterruptedException
    {
        final String password = Secrets.random();
        participantId = (int)VenueOptions.done(
            operator.operator().because("local venue").addParticipant(name, password.toCharArray(), Role.GATEWAY));
        Secrets.write(file(".password"), password);
        Secrets.write(file(".master-key"), masterSecret);
        final List<String> arguments = new ArrayList<>(List.of("client-gateway", "serve",
            "--members=" + venue.members(), "--participant=" + name, "--password-file=" + file(".password"),
            "--master-key-file=" + file(".master-key"), "--data=" + data(),
            "--host=" + uri.getHost(), "--port=" + uri.getPort()));
        if (context.withGateway)
        {
            arguments.add("--market-data=" + venue.gatewayUri());
        }
        if (hasFix())
        {
            arguments.addAll(List.of("--fix-port=" + fixPort(), "--fix-dir=" + fixDirectory()));
        }
        if (context.withReporter)
        {
            arguments.add("--reports=" + venue.reporter().data());
        }
        if (context.notifierSettings != null)
        {
            arguments.add("--notifier=" + venue.notifierFile());
        }
        arguments.addAll(shardOptions(venue));
        arguments.addAll(context.clientGatewayOptions);
        if (hasAuthority())
        {
            Authority.create(certificate().getParent()).issue(data(), List.of(uri.getHost()));
            arguments.addAll(List.of("--plain-too", "--tls-key=" + data().resolve(Authority.SERVER_KEY_FILE_NAME),
                "--tls-certificate=" + data().resolve(Authority.SERVER_CERTIFICATE_FILE_NAME)));
        }
        if (hasTls())
        {
            arguments.add("--sdk-port=" + sdkPort());
        }
        Secrets.write(file(".arguments"), String.join("\n", arguments));
        children.addService(process);
        children.launch(process);
    }

    private List<String> shardOptions(final LocalVenue venue)
    {
        final List<String> options = new ArrayList<>();
        for (int id = 1; id < venue.shardCount(); id++)
        {
            if (context.withGateway)
            {
                options.add("--shard-market-data=" + id + "=" + venue.shard(id).gatewayUri());
            }
            if (context.withReporter)
            {
                options.add("--shard-reports=" + id + "=" + venue.shard(id).reporter().data());
            }
        }
        return options;
    }

    /** For its next start. */
    void setShards(final LocalVenue venue) throws IOException
    {
        final List<String> arguments = new ArrayList<>(Files.readAllLines(file(".arguments")));
        shardOptions(venue).stream().filter(option -> !arguments.contains(option)).forEach(arguments::add);
        Secrets.write(file(".arguments"), String.join("\n", arguments));
    }

    /** For its next start. */
    void setMembers(final Members members) throws IOException
    {
        Secrets.write(file(".arguments"),
            Files.readString(file(".arguments")).replaceFirst("--members=.*", "--members=" + members));
    }

    private Path file(final String suffix)
    {
        return directory.resolve(name + suffix).toAbsolutePath();
    }

    /** {@code http://127.0.0.1:port}, without a slash at the end; the same after a restart. */
    public String url()
    {
        return uri.toString();
    }

    /** The directory of its journal and its records. */
    public Path data()
    {
        return file("");
    }

    /** The file that its process writes its output to. */
    public Path log()
    {
        return file(".log");
    }

    /** How its process is started. A change holds from the next start on. */
    public NodePlacement placement()
    {
        return context.clientGateway();
    }

    public boolean hasFix()
    {
        return context.withFix;
    }

    /** Where it accepts FIX sessions, if it does. */
    public int fixPort()
    {
        return uri.getPort() + 2;
    }

    public boolean hasAuthority()
    {
        return context.withAuthority;
    }

    /** Whether it has a certificate, and so serves the SDK. */
    public boolean hasTls()
    {
        return hasAuthority() || context.clientGatewayOptions.contains("--tls-self-signed");
    }

    /** Where it serves the SDK over TLS, if it does. */
    public int sdkPort()
    {
        return uri.getPort() + 3;
    }

    /** {@code tls://host:port}, as the SDK takes it for its members. */
    public String sdkAddress()
    {
        return "tls://" + uri.getHost() + ":" + sdkPort();
    }

    /** The certificate that its clients trust as PEM, once it has started. */
    public Path certificate()
    {
        return hasAuthority() ? data().resolve("authority").resolve(Authority.CERTIFICATE_FILE_NAME) :
            data().resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME);
    }

    /** Gives a trader a session for orders. Sessions and their stores are kept outside {@link #data()}. */
    public void addFixSession(final String compId, final int traderId, final String password)
    {
        final SessionDefinition session = new SessionDefinition().password(password);
        session.compId = compId;
        session.participantId = traderId;
        new SessionRegistry(fixDirectory()).put(session);
    }

    /** As whom it logs on to the venue. */
    public int participantId()
    {
        return participantId;
    }

    /** The directory of its FIX sessions and their stores. */
    public Path fixDirectory()
    {
        return file("-fix");
    }

    /** What {@link NewKey#hmac} seals a secret with, for this gateway to open. */
    public String sealingKey()
    {
        return new MasterKey(masterSecret).sealingKey();
    }

    /** Gives a trader a key to trade with from anywhere. The gateway learns of it a moment later. */
    public NewKey addKey(final GavelClient operator, final int traderId) throws InterruptedException
    {
        final NewKey key = NewKey.hmac(sealingKey(), traderId, KeyRights.TRADE, null, List.of());
        VenueOptions.done(operator.addApiKey(key.key()));
        return key;
    }

    /** The same for a key that also has the right to withdraw. */
    public NewKey addKeyToWithdraw(final GavelClient operator, final int traderId) throws InterruptedException
    {
        final NewKey key = NewKey.hmac(sealingKey(), traderId, KeyRights.TRADE, null, List.of()).withdrawing();
        VenueOptions.done(operator.addApiKey(key.key()));
        return key;
    }

    /** The system's number of its newest process, also where that has ended. */
    public long pid()
    {
        return process.pid();
    }

    public boolean isAlive()
    {
        return process.isAlive();
    }

    /** Kills it (SIGKILL), and returns when its process is gone. */
    public void kill() throws InterruptedException
    {
        process.kill();
    }

    /**
     * Starts it again, with what is in {@link #data()}. Returns at once.
     *
     * @throws IllegalStateException where it runs, or the venue is closed.
     */
    public void restart() throws IOException
    {
        children.launch(process);
    }

    /**
     * Waits until it serves, and has read the events so far, such as those of new keys.
     *
     * @throws IllegalStateException where its process ends, or the time is over.
     */
    public void awaitReady(final Duration timeout) throws InterruptedException
    {
        new Patience(timeout, POLL_MS).await(() ->
        {
            if (!isAlive())
            {
                throw new IllegalStateException(process.obituary());
            }
            return NodeStatus.json(uri.resolve("/v1/health")).isPresent();
        }, () -> new IllegalStateException("the client gateway was not ready in " + timeout.toSeconds() + " s"));
    }
}
