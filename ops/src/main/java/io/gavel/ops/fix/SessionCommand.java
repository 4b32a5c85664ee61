package io.gavel.ops.fix;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.Participant;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.FixSessionChanges;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Reason;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.tls.CertifiedKey;
import io.gavel.trading.fix.FixVersion;
import io.gavel.trading.fix.SessionDefinition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The FIX sessions that the venue keeps. Running gateways follow each change. */
@Command(
    name = "session",
    description = "Add, list and remove the sessions that the client gateways accept.",
    subcommands = { SessionCommand.Add.class, SessionCommand.ListAll.class, SessionCommand.Remove.class })
final class SessionCommand extends CommandGroup
{
    @Command(name = "add", description = "Add a FIX session. Its password is shown only this once.")
    static final class Add extends VenueCommand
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

        @Option(names = "--venue-tags", negatable = true,
            description = "Send Gavel's own tags too, which the broker's engine must accept (default: standard tags).")
        private boolean sendsVenueTags;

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

        @Mixin
        private Reason.Optional reason;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            output.refuseIf(isKeyOnly && passwordFile != null,
                "give only one of --api-key-only and --new-password-file");
            final SessionDefinition session = definition();
            final String made = isKeyOnly || passwordFile != null ? null : Secrets.random();
            if (!isKeyOnly)
            {
                session.password(made != null ? made :
                    new String(Secrets.newPassword(passwordFile, compId, output)));
            }
            try (GavelClient client = venue.connectOperator(output))
            {
                final Optional<SessionDefinition> old = FixSessionChanges.find(client, compId);
                if (old.isPresent() && !isReplacing)
                {
                    throw new CommandFailure("there is a session " + compId + ": give --replace to change it");
                }
                old.ifPresent(each -> keepUnnamed(each, session));
                final Change change = FixSessionChanges.define(trader(client), session, old.isEmpty());
                reason.announce(output, venue, change.plan());
                change.make(client, reason.of(client.operator()), answer -> show(answer, session, made));
            }
            return 0;
        }

        private Participant trader(final GavelClient client) throws InterruptedException
        {
            final int id = Participants.idOf(client, owner, output, "--for");
            return VenueOptions.await(client.directory().participant(id)).filter(each -> each.role() == Role.TRADER)
                .orElseThrow(
                () -> output.wrongArgument("--for " + owner + ": expected a participant of the role TRADER"));
        }

        // A session that waits for a second person would be of no use without its password.
        private long show(
            final CompletableFuture<AdminReport> answer, final SessionDefinition session, final String password)
            throws InterruptedException
        {
            final AdminReport report = VenueOptions.await(answer);
            final boolean isSo = !report.isRejected() || report.rejectReason() == RejectReason.ALREADY_SO;
            if (isSo || report.proposalId() != 0)
            {
                output.print(FixSessionChanges.document(session).put("password", password),
                    "SenderCompID  " + compId + "\nTargetCompID  " + session.venueCompId + (password == null ? "" :
                    "\npassword      " + password + "\nKeep the password now: it is not shown again."));
            }
            return isSo ? 0 : AdminReports.resultOf(answer);
        }

        private SessionDefinition definition() throws IOException
        {
            final SessionDefinition session = new SessionDefinition();
            session.compId = compId;
            session.venueCompId = venueCompId;
            session.isDropCopy = isDropCopy;
            session.versions = versions;
            session.heartbeatSeconds = heartbeatSeconds;
            session.resetTime = resetTime;
            session.cancelOnDisconnectSeconds = cancelOnDisconnectSeconds;
            session.sendsVenueTags = sendsVenueTags;
            session.addresses = addresses;
            session.certificateSha256 = certificate == null ? null : fingerprint();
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
            session.sendsVenueTags = isNamed.test("--venue-tags") ? session.sendsVenueTags : old.sendsVenueTags;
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
    static final class ListAll extends VenueCommand
    {
        @Override
        public Integer call() throws IOException, InterruptedException
        {
            try (GavelClient client = venue.connectOperator(output))
            {
                print(FixSessionChanges.all(client), Participants.allNames(client));
            }
            return 0;
        }

        private void print(final List<SessionDefinition> sessions, final Map<Integer, String> names)
        {
            final ObjectNode document = Output.object();
            final ArrayNode rows = document.putArray("sessions");
            final Table table = new Table("SENDER", "TARGET", "PARTICIPANT", "KIND", "VERSIONS", "LOGON",
                ">HEARTBEAT", "RESET", ">CANCEL AFTER", "TAGS", "ADDRESSES");
            for (final SessionDefinition session : sessions)
            {
                rows.add(FixSessionChanges.document(session).put("participant", names.get(session.participantId)));
                table.row(session.compId, session.venueCompId, Participants.shown(names, session.participantId),
                    FixSessionChanges.kind(session), FixSessionChanges.versions(session),
                    FixSessionChanges.logon(session),
                    seconds(session.heartbeatSeconds), session.resetTime, seconds(session.cancelOnDisconnectSeconds),
                    session.sendsVenueTags ? "venue" : "standard",
                    session.addresses.isEmpty() ? null : String.join(",", session.addresses));
            }
            output.print(document, table.toString());
        }

        private static String seconds(final int seconds)
        {
            return seconds == 0 ? null : seconds + " s";
        }
    }

    @Command(name = "remove", description = "Remove a session. The gateway logs it out.")
    static final class Remove extends VenueCommand
    {
        @Parameters(index = "0", paramLabel = "COMPID", description = "The broker's SenderCompID.")
        private String compId;

        @Mixin
        private Reason.Optional reason;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            try (GavelClient client = venue.connectOperator(output))
            {
                if (!FixSessionChanges.exists(client, compId))
                {
                    throw new CommandFailure("there is no session " + compId + ": see ./gavel fix session list");
                }
                final Change change = FixSessionChanges.remove(compId);
                reason.announce(output, venue, change.plan());
                change.run(client, reason.of(client.operator()), output);
            }
            return 0;
        }
    }
}
