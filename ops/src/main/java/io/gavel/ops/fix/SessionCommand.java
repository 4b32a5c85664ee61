package io.gavel.ops.fix;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.DemoAccess;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.Role;
import io.gavel.tls.CertifiedKey;
import io.gavel.trading.fix.FixVersion;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.fix.SessionRegistry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The sessions that a client gateway accepts. They are files, whose changes a running gateway sees. */
@Command(
    name = "session",
    description = "Add, list and remove the sessions that a client gateway accepts.",
    subcommands = { SessionCommand.Add.class, SessionCommand.ListAll.class, SessionCommand.Remove.class })
final class SessionCommand extends CommandGroup
{
    private static ObjectNode document(final SessionDefinition session)
    {
        final ObjectNode document = Output.JSON.valueToTree(session);
        document.remove("passwordHash");
        return document.put("hasPassword", session.passwordHash != null);
    }

    /** A command on one gateway's sessions. */
    abstract static class OnRegistry extends VenueCommand
    {
        @Option(names = "--fix-dir", paramLabel = "DIR",
            description = "The gateway's --fix-dir, or the folder fix of its --data (default: the venue's).")
        private Path directory;

        Path directory() throws IOException
        {
            final Path known =
                directory != null ? directory : venue.knownVenue(output).map(VenueFile::fixDirectory).orElse(null);
            return known != null ? known :
                Path.of(DemoAccess.ofRunningDemo().orElseThrow(() -> output.wrongArgument(
                    "no demo runs: name the gateway's directory by --fix-dir")).fixDirectory());
        }

        SessionRegistry registry() throws IOException
        {
            final Path chosen = directory();
            output.refuseIf(!Files.isDirectory(chosen), chosen + " is no directory: correct --fix-dir");
            return new SessionRegistry(chosen);
        }
    }

    @Command(name = "add", description = "Add a FIX session. Its password is shown only this once.")
    static final class Add extends OnRegistry
    {
        @Parameters(index = "0", paramLabel = "COMPID", description = "The broker's SenderCompID.")
        private String compId;

        @Option(names = "--for", required = true, paramLabel = "NAME", description = "The trader: name or id.")
        private String owner;

        @Option(names = "--venue-comp-id", defaultValue = "GAVEL", paramLabel = "COMPID",
            description = "The broker's TargetCompID (default: ${DEFAULT-VALUE}).")
        private String venueCompId;

        @Option(names = "--drop-copy", description = "Report all of the trader's executions, and take no orders.")
        private boolean isDropCopy;

        @Option(names = "--versions", split = ",", defaultValue = "FIX42,FIX44,FIX50SP2", paramLabel = "VERSION",
            description = "The FIX versions that the session may use (default: ${DEFAULT-VALUE}).")
        private Set<FixVersion> versions;

        @Option(names = "--heartbeat", paramLabel = "SECONDS",
            description = "The HeartBtInt that a Logon must have (default: the broker's choice).")
        private int heartbeatSeconds;

        @Option(names = "--reset-time", paramLabel = "HH:MM",
            description = "When sequence numbers begin at 1 each day, in UTC (default: never).")
        private String resetTime;

        @Option(names = "--cancel-on-disconnect", paramLabel = "SECONDS",
            description = "Cancel ALL of the trader's orders when the session is away so long (default: never).")
        private int cancelOnDisconnectSeconds;

        @Option(names = "--address", split = ",", paramLabel = "ADDRESS",
            description = "IP addresses or networks, such as 10.1.0.0/16, that may log on (default: all).")
        private List<String> addresses = new ArrayList<>();

        @Option(names = "--certificate", paramLabel = "PEMFILE",
            description = "The client certificate that the broker must show over TLS.")
        private Path certificate;

        @Option(names = "--new-password-file", paramLabel = "FILE",
            description = "Its first line is the session's password (default: a random one).")
        private Path passwordFile;

        @Option(names = "--api-key-only", description = "Make no password: the trader logs on by an API key.")
        private boolean isKeyOnly;

        @Option(names = "--replace",
            description = "Change the session of this CompID, and its password. Settings that you leave out stay.")
        private boolean isReplacing;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            output.refuseIf(isKeyOnly && passwordFile != null,
                "give only one of --api-key-only and --new-password-file");
            // The directory is made with the session, so a refusal leaves none behind.
            final boolean isNew = Files.notExists(directory());
            final SessionRegistry registry = isNew ? new SessionRegistry(directory()) : registry();
            if (registry.find(compId).isPresent() && !isReplacing)
            {
                throw new CommandFailure("there is a session " + compId + ": give --replace to change it");
            }
            final SessionDefinition session = definition();
            registry.find(compId).ifPresent(old -> keepUnnamed(old, session));
            final String made = isKeyOnly || passwordFile != null ? null : Secrets.random();
            if (!isKeyOnly)
            {
                session.password(made != null ? made :
                    new String(Secrets.newPassword(passwordFile, compId, output)));
            }
            registry.put(session);
            if (isNew)
            {
                output.progress("made the directory " + directory() + ": give it to the gateway as --fix-dir");
            }
            output.print(document(session).put("password", made),
                "SenderCompID  " + compId + "\nTargetCompID  " + session.venueCompId +
                (made == null ? "" : "\npassword      " + made + "\nKeep the password now: it is not shown again."));
            return 0;
        }

        private SessionDefinition definition() throws IOException, InterruptedException
        {
            final SessionDefinition session = new SessionDefinition();
            session.compId = compId;
            session.venueCompId = venueCompId;
            session.isDropCopy = isDropCopy;
            session.versions = versions;
            session.heartbeatSeconds = heartbeatSeconds;
            session.resetTime = resetTime;
            session.cancelOnDisconnectSeconds = cancelOnDisconnectSeconds;
            session.addresses = addresses;
            session.certificateSha256 = certificate == null ? null : fingerprint();
            try (GavelClient client = venue.connectOperator(output))
            {
                session.participantId = Participants.idOf(client, owner, output, "--for");
                if (VenueOptions.await(client.directory().participant(session.participantId))
                    .filter(each -> each.role() == Role.TRADER).isEmpty())
                {
                    throw output.wrongArgument("--for " + owner + ": expected a participant of the role TRADER");
                }
            }
            return session;
        }

        // A new password must not open the session to other addresses, or let a drop copy trade.
        private void keepUnnamed(final SessionDefinition old, final SessionDefinition session)
        {
            final Predicate<String> isNamed = output.spec().commandLine().getParseResult()::hasMatchedOption;
            session.venueCompId = isNamed.test("--venue-comp-id") ? session.venueCompId : old.venueCompId;
            session.isDropCopy = isNamed.test("--drop-copy") ? session.isDropCopy : old.isDropCopy;
            session.versions = isNamed.test("--versions") ? session.versions : old.versions;
            session.heartbeatSeconds = isNamed.test("--heartbeat") ? session.heartbeatSeconds : old.heartbeatSeconds;
            session.resetTime = isNamed.test("--reset-time") ? session.resetTime : old.resetTime;
            session.isResetOnDisconnect = old.isResetOnDisconnect;
            session.cancelOnDisconnectSeconds = isNamed.test("--cancel-on-disconnect") ?
                session.cancelOnDisconnectSeconds : old.cancelOnDisconnectSeconds;
            session.addresses = isNamed.test("--address") ? session.addresses : old.addresses;
            session.certificateSha256 =
                isNamed.test("--certificate") ? session.certificateSha256 : old.certificateSha256;
        }

        private String fingerprint() throws IOException
        {
            try
            {
                return SessionDefinition.fingerprint(CertifiedKey.certificates(certificate).getFirst());
            }
            catch (final FileSystemException e)
            {
                throw e;
            }
            catch (final IOException e)
            {
                throw output.wrongArgument("--certificate: expected an X.509 certificate in PEM, but " +
                    e.getMessage());
            }
        }
    }

    @Command(name = "list", description = "List the sessions and their settings.")
    static final class ListAll extends OnRegistry
    {
        @Override
        public Integer call() throws IOException, InterruptedException
        {
            final List<SessionDefinition> sessions = registry().all();
            final Map<Integer, String> names = sessions.isEmpty() ? Map.of() : names(sessions);
            final ObjectNode document = Output.object();
            final ArrayNode rows = document.putArray("sessions");
            final Table table = new Table("SENDER", "TARGET", "PARTICIPANT", "KIND", "VERSIONS", "LOGON",
                ">HEARTBEAT", "RESET", ">CANCEL AFTER", "ADDRESSES");
            for (final SessionDefinition session : sessions)
            {
                rows.add(document(session).put("participant", names.get(session.participantId)));
                final String logon = (session.passwordHash == null ? "key" : "password or key") +
                    (session.certificateSha256 == null ? "" : ", with certificate");
                table.row(session.compId, session.venueCompId, Participants.shown(names, session.participantId),
                    session.isDropCopy ? "drop copy" : "orders",
                    session.versions.stream().sorted().map(FixVersion::name).collect(Collectors.joining(",")), logon,
                    seconds(session.heartbeatSeconds), session.resetTime, seconds(session.cancelOnDisconnectSeconds),
                    session.addresses.isEmpty() ? null : String.join(",", session.addresses));
            }
            output.print(document, table.toString());
            return 0;
        }

        // The sessions are files, which can be listed without a venue.
        private Map<Integer, String> names(final List<SessionDefinition> sessions)
            throws IOException, InterruptedException
        {
            if (venue.knownVenue(output).isEmpty())
            {
                return Map.of();
            }
            try (GavelClient client = venue.connectOperator(output))
            {
                final Map<Integer, String> all = Participants.names(client);
                return sessions.stream().map(each -> each.participantId).distinct().filter(all::containsKey)
                    .collect(Collectors.toMap(id -> id, all::get));
            }
            catch (final GavelException | ParameterException e)
            {
                output.progress("participants are shown by their ids: " + Errors.describe(e));
                return Map.of();
            }
        }

        private static String seconds(final int seconds)
        {
            return seconds == 0 ? null : seconds + " s";
        }
    }

    @Command(name = "remove", description = "Remove a session. The gateway logs it out.")
    static final class Remove extends OnRegistry
    {
        @Parameters(index = "0", paramLabel = "COMPID", description = "The broker's SenderCompID.")
        private String compId;

        @Override
        public Integer call() throws IOException
        {
            if (!registry().remove(compId))
            {
                throw new CommandFailure("there is no session " + compId + ": see ./gavel fix session list");
            }
            output.print(Output.object().put("compId", compId).put("removed", true), "removed " + compId);
            return 0;
        }
    }
}
