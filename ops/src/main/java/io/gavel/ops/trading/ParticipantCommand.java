package io.gavel.ops.trading;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Participant;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Reason;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.Role;
import io.gavel.venue.EnumNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Who may log on. */
@Command(
    name = "participant",
    synopsisSubcommandLabel = "COMMAND",
    description = "Add, list, disable and enable participants, and change their passwords and roles.",
    subcommands = {
        ParticipantCommand.Add.class,
        ParticipantCommand.ListAll.class,
        ParticipantCommand.Password.class,
        ParticipantCommand.Disable.class,
        ParticipantCommand.Enable.class,
        ParticipantCommand.SetRole.class,
    })
public final class ParticipantCommand extends CommandGroup
{
    /** What a participant may do, as people write it. */
    enum RoleName
    {
        TRADER, OPERATOR, RISK_OFFICER, GATEWAY, DROP_COPY_READER, MARKET_DATA_READER;

        void checkOf(final String of, final Output output)
        {
            if ((of == null) == (this == DROP_COPY_READER))
            {
                throw output.wrongArgument(
                    this + (of == null ? " needs --of, whose orders it reads" : " takes no --of"));
            }
        }
    }

    /** Lets somebody log on. */
    @Command(name = "add", description = "Let somebody log on; the password is asked for, or read from standard input.")
    static final class Add implements Callable<Integer>
    {
        @Mixin
        private Output output;

        @Mixin
        private VenueOptions venue;

        @Mixin
        private Reason.Optional reason;

        @Parameters(index = "0", paramLabel = "NAME", description = "1 to 32 of a-z, A-Z, 0-9, '.', '_' and '-'.")
        private String name;

        @Option(names = "--role", defaultValue = "TRADER", paramLabel = "ROLE",
            description = "TRADER, OPERATOR, RISK_OFFICER, GATEWAY, DROP_COPY_READER or MARKET_DATA_READER " +
            "(default: ${DEFAULT-VALUE}).")
        private RoleName role;

        @Option(names = "--of", paramLabel = "PARTICIPANT",
            description = "Whose accounts and orders a DROP_COPY_READER reads: name or id.")
        private String of;

        @Option(names = "--new-password-file", paramLabel = "FILE",
            description = "Its first line is the new participant's password.")
        private Path newPasswordFile;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            role.checkOf(of, output);
            final char[] password = newPasswordFile == null ? Secrets.ask(name) : Secrets.fromFile(newPasswordFile);
            try (GavelClient client = venue.connectOperator(output))
            {
                final int ofParticipantId = of == null ?
                    GavelOperator.NO_PARTICIPANT : Participants.idOf(client, of, output, "--of");
                final long participantId = AdminReports.resultOf(reason.of(client.operator())
                    .addParticipant(name, password, Role.valueOf(role.name()), ofParticipantId));
                output.print(Output.object().put("participantId", participantId).put("name", name)
                    .put("role", role.name()).put("ofParticipantId", of == null ? null : ofParticipantId),
                    "participant " + participantId + " " + name + " may log on");
                return 0;
            }
            finally
            {
                Arrays.fill(password, '\0');
            }
        }
    }

    /** Lists everyone who may log on. */
    @Command(name = "list", description = "List the participants.")
    static final class ListAll implements Callable<Integer>
    {
        @Mixin
        private Output output;

        @Mixin
        private VenueOptions venue;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            try (GavelClient client = venue.connectOperator(output))
            {
                final ObjectNode document = Output.object();
                final ArrayNode rows = document.putArray("participants");
                final Table table = new Table(">ID", "NAME", "ROLE", ">OF", "KILLED", "DISABLED");
                for (final Participant participant : VenueOptions.await(client.operator().participants()))
                {
                    final Integer of = participant.ofParticipantId() == GavelOperator.NO_PARTICIPANT ?
                        null : participant.ofParticipantId();
                    rows.addObject().put("participantId", participant.participantId())
                        .put("name", participant.name()).put("role", EnumNames.of(participant.role()))
                        .put("ofParticipantId", of).put("killed", participant.isKilled())
                        .put("disabled", participant.isDisabled());
                    table.row(participant.participantId(), participant.name(), participant.role(), of,
                        participant.isKilled() ? "yes" : "no", participant.isDisabled() ? "yes" : "no");
                }
                output.print(document, table.toString());
                return 0;
            }
        }
    }

    @Command(name = "password", description = "Change a password; the new one is asked for, or read from standard " +
        "input. The participant's other sessions end.")
    static final class Password implements Callable<Integer>
    {
        @Mixin
        private Output output;

        @Mixin
        private VenueOptions venue;

        @Mixin
        private Reason.Optional reason;

        @Parameters(index = "0", arity = "0..1", paramLabel = "NAME",
            description = "As an operator, whose: name or id (default: that of who gives the command).")
        private String name;

        @Option(names = "--new-password-file", paramLabel = "FILE", description = "Its first line is the new password.")
        private Path newPasswordFile;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            final String whose = name == null ? venue.participant(output) : name;
            final char[] password = newPasswordFile == null ? Secrets.ask(whose) : Secrets.fromFile(newPasswordFile);
            try (GavelClient client = name != null ? venue.connectOperator(output) : venue.connectTrader(output, fill ->
            {
            }))
            {
                final boolean isOwn = name == null || VenueOptions.await(client.self()).name().equals(name);
                final int id = isOwn ? client.participantId() : Participants.idOf(client, name, output, "NAME");
                AdminReports.resultOf(reason.of(client.operator()).setPassword(id, password));
                output.print(Output.object().put("participantId", id).put("passwordChanged", true),
                    whose + " has a new password: put it into the files and contexts that hold the old one");
                return 0;
            }
            finally
            {
                Arrays.fill(password, '\0');
            }
        }
    }

    /** An operator's command on one participant. */
    abstract static class OnParticipant extends OperatorCommand
    {
        @Parameters(index = "0", paramLabel = "NAME", description = "The participant: name or id.")
        String name;

        int id(final GavelClient client) throws InterruptedException
        {
            return Participants.idOf(client, name, output(), "NAME");
        }
    }

    @Command(name = "disable", description = "Lock a participant out: its sessions end, its API keys are revoked, " +
        "and its open orders are cancelled.")
    static final class Disable extends OnParticipant
    {
        @Override
        protected String plan()
        {
            return name + " will be locked out. Its sessions end, its API keys are revoked for good, and its open " +
                "orders are cancelled.";
        }

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            final int id = id(client);
            AdminReports.resultOf(operator.disableParticipant(id));
            done(Output.object().put("participantId", id).put("disabled", true), name + " is disabled");
        }
    }

    @Command(name = "enable", description = "Let a disabled participant log on again.")
    static final class Enable extends OnParticipant
    {
        @Override
        protected String plan()
        {
            return name + " may log on again, with the password that it has.";
        }

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            final int id = id(client);
            AdminReports.resultOf(operator.enableParticipant(id));
            done(Output.object().put("participantId", id).put("disabled", false), name + " may log on again");
        }
    }

    @Command(name = "role", description = "Give a participant another role.")
    static final class SetRole extends OnParticipant
    {
        @Parameters(index = "1", paramLabel = "ROLE", description = "One of ${COMPLETION-CANDIDATES}.")
        private RoleName role;

        @Option(names = "--of", paramLabel = "PARTICIPANT",
            description = "Whose accounts and orders a DROP_COPY_READER reads: name or id.")
        private String of;

        @Override
        protected void check()
        {
            role.checkOf(of, output());
        }

        @Override
        protected String plan()
        {
            return name + " will be " + role + ". Its sessions end, its API keys are revoked, and its open orders " +
                "are cancelled if that role may not trade.";
        }

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            final int id = id(client);
            final int ofId =
                of == null ? GavelOperator.NO_PARTICIPANT : Participants.idOf(client, of, output(), "--of");
            AdminReports.resultOf(operator.setRole(id, Role.valueOf(role.name()), ofId));
            done(Output.object().put("participantId", id).put("role", role.name())
                .put("ofParticipantId", of == null ? null : ofId), name + " is " + role);
        }
    }
}
