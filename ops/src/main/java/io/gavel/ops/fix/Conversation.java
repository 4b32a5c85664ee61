package io.gavel.ops.fix;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.DemoAccess;
import io.gavel.text.TextFile;
import io.gavel.trading.fix.FixClient;
import io.gavel.trading.fix.FixVersion;
import io.gavel.trading.fix.UserTags;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import quickfix.SessionID;
import quickfix.field.ExecType;
import quickfix.field.MassCancelResponse;
import quickfix.field.MsgType;
import quickfix.field.Password;
import quickfix.field.Text;
import quickfix.field.Username;
import tools.jackson.databind.node.ObjectNode;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** A command that logs on, sends its requests, shows every message, and logs out. */
@Command(footer = {"",
    "The exit status is 1 if the logon or a request is rejected."})
abstract class Conversation extends GavelCommand
{
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** For the fills that follow an order's acknowledgement. */
    private static final Duration LINGER = Duration.ofMillis(500);
    private static final Set<String> REJECTS = Set.of(MsgType.REJECT, MsgType.BUSINESS_MESSAGE_REJECT,
        MsgType.ORDER_CANCEL_REJECT, MsgType.MARKET_DATA_REQUEST_REJECT, MsgType.LOGOUT);

    @Option(names = "--to", paramLabel = "HOST:PORT", description = "The gateway's FIX port (default: the demo's).")
    private String address;

    @Option(names = "--reset", description = "Required with --to. The logon resets the session's sequence numbers, " +
        "and takes the reports that wait for it, so no FIX engine of a broker may use that session.")
    private boolean resets;

    @Option(names = "--sender", paramLabel = "COMPID", description = "SenderCompID (default: the demo's).")
    private String sender;

    @Option(names = "--target", defaultValue = "GAVEL", paramLabel = "COMPID",
        description = "TargetCompID (default: ${DEFAULT-VALUE}).")
    private String target;

    @Option(names = "--fix-version", defaultValue = "FIX44", paramLabel = "VERSION",
        description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private FixVersion version;

    @Option(names = "--password-file", paramLabel = "FILE",
        description = "Its first line is the session's password, or the secret of --api-key (default: the demo's key).")
    private Path passwordFile;

    @Option(names = "--api-key", paramLabel = "KEY", description = "Log on by this API key.")
    private String apiKey;

    @Option(names = "--heartbeat", defaultValue = "30", paramLabel = "SECONDS",
        description = "HeartBtInt (default: ${DEFAULT-VALUE}).")
    private int heartbeatSeconds;

    @Option(names = "--after", paramLabel = "EXECID", description = "Replay the reports after this one; 0 for all.")
    private Long lastExecId;

    @Option(names = "--tls", description = "Use TLS, with the JDK's trust store and key store.")
    private boolean isTls;

    @Option(names = "--for", paramLabel = "DURATION",
        description = "Stay logged on so long after the last answer.")
    private Duration duration;

    @Option(names = "--raw", description = "Show each message in one line, as it is on the wire.")
    private boolean isRaw;

    private final List<ObjectNode> shown = new ArrayList<>();

    /** Each is fields with {@code |} between them. */
    abstract List<String> requests();

    boolean stays()
    {
        return duration != null;
    }

    @Override
    public Integer call() throws IOException
    {
        output.checkRange("--heartbeat", heartbeatSeconds, 1, 3_600);
        final List<String> requests = requests();
        for (final String request : requests)
        {
            if (!request.startsWith("35=") ||
                !Stream.of(request.split("\\|")).allMatch(field -> field.matches("\\d{1,9}=[ -~]*")))
            {
                throw output.wrongArgument("'" + request + "': expected 35=TYPE|TAG=VALUE|..., in ASCII");
            }
        }
        final boolean isDemo = address == null;
        final String[] logon = logonFields();
        output.refuseIf(!isDemo && !resets, "the logon resets the session, and takes the reports that wait for " +
            "its engine: give --reset if no broker's engine uses it");
        final MessageText text = new MessageText(version);
        final SessionID session = new SessionID(version.beginString(), sender, target);
        try (Socket socket = new Socket();
            FixClient client = new FixClient(connect(socket), session, message -> show(message, text)))
        {
            logOn(client, logon);
            converse(client, requests);
            return 0;
        }
        finally
        {
            if (!shown.isEmpty())
            {
                output.printJson(Output.object().putPOJO("messages", shown));
            }
        }
    }

    /** The demo's key is sent to the demo alone. */
    private String[] logonFields() throws IOException
    {
        String password = passwordFile == null ? null : new String(Secrets.fromFile(passwordFile));
        if (address == null)
        {
            final DemoAccess demo = DemoAccess.ofRunningDemo().orElseThrow(
                () -> output.wrongArgument("no demo runs: start one, or give --to, --sender and --password-file"));
            address = demo.fixAddress();
            sender = Objects.requireNonNullElse(sender, demo.fixCompId());
            if (password == null && apiKey == null)
            {
                apiKey = demo.apiKey();
                password = demo.secret();
            }
        }
        output.refuseIf(sender == null || password == null, "say who logs on by --sender and --password-file");
        if (apiKey != null)
        {
            password = TextFile.strip(password);
        }
        else if (!TextFile.strip(password).equals(password))
        {
            output.progress("the password in " + passwordFile + " begins or ends with a space, which is sent with it");
        }
        return Stream.of(apiKey == null ? null : Username.FIELD + "=" + apiKey, Password.FIELD + "=" + password,
            lastExecId == null ? null : UserTags.LAST_EXEC_ID + "=" + lastExecId)
            .filter(Objects::nonNull).toArray(String[]::new);
    }

    private Socket connect(final Socket socket)
    {
        if (!address.matches(".+:\\d{1,5}"))
        {
            throw output.wrongArgument("--to " + address + ": expected host:port");
        }
        final String host = address.substring(0, address.lastIndexOf(':'));
        final int port = Integer.parseInt(address.substring(host.length() + 1));
        try
        {
            socket.connect(new InetSocketAddress(host, port), (int)PATIENCE.toMillis());
            socket.setSoTimeout((int)PATIENCE.toMillis());
            if (!isTls)
            {
                return socket;
            }
            final SSLSocket tls =
                (SSLSocket)((SSLSocketFactory)SSLSocketFactory.getDefault()).createSocket(socket, host, port, true);
            final SSLParameters parameters = tls.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            tls.setSSLParameters(parameters);
            tls.startHandshake();
            return tls;
        }
        catch (final IOException e)
        {
            throw new CommandFailure("no connection to " + address + " (" + Errors.describe(e) +
                "): see that it is a client gateway's --fix-port" + (isTls ? " with a trusted certificate" : ""), e);
        }
    }

    private void logOn(final FixClient client, final String[] fields) throws IOException
    {
        try
        {
            client.logOn(heartbeatSeconds, fields);
            await(client, message -> MsgType.LOGON.equals(message.type()));
        }
        catch (final EOFException | SocketException e)
        {
            throw new CommandFailure("the logon of " + sender + " was refused, and the gateway's log says why: check " +
                "CompIDs, password, version and --tls, and that the session is not logged on already", e);
        }
    }

    private void converse(final FixClient client, final List<String> requests) throws IOException
    {
        FixClient.Wire reject = null;
        for (int i = 0; i < requests.size() && reject == null; i++)
        {
            final FixClient.Wire request = client.send(requests.get(i));
            if (request.wantsAnswer())
            {
                final FixClient.Wire answer = await(client, message -> message.answers(request));
                final boolean isRejected = REJECTS.contains(answer.type()) ||
                    "8".equals(answer.get(ExecType.FIELD)) || "0".equals(answer.get(MassCancelResponse.FIELD));
                reject = isRejected ? answer : null;
            }
        }
        if (reject == null)
        {
            client.await(stays() ? duration : LINGER, message -> false);
        }
        client.send("35=5");
        await(client, message -> MsgType.LOGOUT.equals(message.type()));
        if (reject != null)
        {
            throw new CommandFailure("rejected: " + Objects.toString(reject.get(Text.FIELD), "see the answer"));
        }
    }

    private static FixClient.Wire await(final FixClient client, final Predicate<FixClient.Wire> isAnswer)
        throws IOException
    {
        return client.await(PATIENCE, isAnswer).orElseThrow(() -> new CommandFailure(
            "no answer in " + PATIENCE.toSeconds() + " s, so whether it was done is not known: see ./gavel status"));
    }

    private void show(final FixClient.Wire wire, final MessageText text)
    {
        final FixClient.Wire message =
            new FixClient.Wire(wire.isSent(), wire.text().replaceAll("(\001554=)[^\001]*", "$1***"));
        if (output.json())
        {
            shown.add(text.document(message));
        }
        else
        {
            output.out().println(isRaw ? message.toString() : text.lines(message));
            output.out().flush();
        }
    }
}
