package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.tls.Certificates;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.fix.SessionRegistry;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.keys.NewKey;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The client gateway of a {@link LocalVenue}: a process of {@code client-gateway serve}. Any thread may call. */
public final class LocalClientGateway
{
    /** The ports for FIX and the SDK lie so far behind that for HTTP. */
    static final int FIX_OFFSET = 2;
    static final int SDK_OFFSET = 3;

    private final FolderVenue runner;
    private final String name;
    private final VenueContext context;
    private final FolderProcess command;
    private final URI uri;
    private volatile int participantId;

    LocalClientGateway(final FolderVenue runner, final String name, final VenueContext context)
    {
        this.runner = runner;
        this.name = name;
        this.context = context;
        command = runner.service(name);
        uri = URI.create("http://" + command.address("--port"));
    }

    /** Adds the gateway's participant to a venue that has a leader, starts the process, and awaits it. */
    void start(final GavelClient operator) throws IOException, InterruptedException
    {
        start((int)VenueOptions.done(operator.operator().because("local venue")
            .addParticipant(command.option("--participant"), Secrets.fromFile(file("--password-file")), Role.GATEWAY)));
    }

    /** The same where the venue has its participant. */
    void start(final int ofParticipant) throws IOException, InterruptedException
    {
        participantId = ofParticipant;
        runner.start(name);
        awaitReady(context.startTimeout);
    }

    /** A process like this one, with a participant, ports and data of its own. */
    FolderProcess copy(final String otherName)
    {
        final int port = FreePorts.blocks(2);
        final List<String> own = Stream.of("--participant=" + otherName, "--data=data/" + otherName,
            "--host=" + NewVenue.LOOPBACK, "--port=" + port, "--metrics-port=" + (port + 1),
            "--fix-port=" + (port + FIX_OFFSET), "--fix-dir=data/" + otherName + "-fix",
            "--sdk-port=" + (port + SDK_OFFSET)).filter(each -> command.option(each.split("=")[0]) != null).toList();
        return new FolderProcess(otherName, command.heap(), command.command(), List.of()).with(own);
    }

    /** The same, but as this one's participant, on another connection. */
    FolderProcess peer(final String otherName, final int connection)
    {
        return copy(otherName)
            .with(List.of("--participant=" + command.option("--participant"), "--connection=" + connection));
    }

    private Path file(final String option)
    {
        return runner.folder().path().resolve(command.option(option));
    }

    /** {@code http://127.0.0.1:port}, without a slash at the end; the same after a restart. */
    public String url()
    {
        return uri.toString();
    }

    /** The directory of its journal and its records. */
    public Path data()
    {
        return file("--data");
    }

    /** The file that its process writes its output to. */
    public Path log()
    {
        return runner.folder().log(name);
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
        return uri.getPort() + FIX_OFFSET;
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
        return uri.getPort() + SDK_OFFSET;
    }

    /** {@code tls://host:port}, as the SDK takes it for its members. */
    public String sdkAddress()
    {
        return "tls://" + uri.getHost() + ":" + sdkPort();
    }

    /** The certificate that its clients trust as PEM, once it has started. */
    public Path certificate()
    {
        return hasAuthority() ? runner.folder().path().resolve(VenueFolder.CERTIFICATES) :
            data().resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME);
    }

    /** Gives a trader a session for orders by a file, which a gateway of an earlier release takes too. */
    public void addFixSession(final String compId, final int traderId, final String password)
    {
        final SessionDefinition session = new SessionDefinition().withVenueTags().password(password);
        session.compId = compId;
        session.participantId = traderId;
        new SessionRegistry(fixDirectory()).put(session);
    }

    /** As whom it logs on to the venue. */
    public int participantId()
    {
        return participantId;
    }

    /** The directory of its FIX sessions' messages. It lies outside {@link #data()}. */
    public Path fixDirectory()
    {
        return hasFix() ? file("--fix-dir") : runner.folder().data().resolve("fix");
    }

    /** What {@link NewKey#hmac} seals a secret with, for this gateway to open. */
    public String sealingKey()
    {
        return MasterKey.ofLine(Secrets.asWritten(file("--master-key-file"))).sealingKey();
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
        return runner.process(name).pid();
    }

    public boolean isAlive()
    {
        return runner.process(name).isAlive();
    }

    /** Kills it (SIGKILL), and returns when its process is gone. */
    public void kill() throws InterruptedException
    {
        runner.kill(name);
    }

    /**
     * Starts it again, with what is in {@link #data()}. Returns at once.
     *
     * @throws IllegalStateException where it runs, or the venue is closed.
     */
    public void restart() throws IOException
    {
        runner.start(name);
    }

    /**
     * Waits until it serves, and has read the events so far, such as those of new keys.
     *
     * @throws IllegalStateException where its process ends, or the time is over.
     */
    public void awaitReady(final Duration timeout) throws InterruptedException
    {
        runner.awaitService(name, timeout);
    }
}
