package io.gavel.ops.trading;

import io.gavel.client.DirectoryDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Participant;
import io.gavel.client.ParticipantTerms;
import io.gavel.ops.action.AccessChanges;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.Party;
import io.gavel.ops.action.TermsChanges;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.ListOptions;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Pages;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.Reason;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.venue.EnumNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Who may log on. */
@Command(
    name = "participant",
    description = "Manage the participants: the traders, staff and programs that may log on to the venue.",
    subcommands = {
        ParticipantCommand.Add.class,
        ParticipantCommand.ListAll.class,
        ParticipantCommand.Password.class,
        ParticipantCommand.Disable.class,
        ParticipantCommand.Enable.class,
        ParticipantCommand.SetRole.class,
        ParticipantCommand.SetLei.class,
        ParticipantCommand.Require.class,
        ParticipantCommand.ListTerms.class,
    })
public final class ParticipantCommand extends CommandGroup
{
    /** What a participant may do, as people write it. */
    enum RoleName
    {
        TRADER, OPERATOR, RISK_OFFICER, GATEWAY, DROP_COPY_READER, MARKET_DATA_READER, CUSTODIAN, ONBOARDING;

        Role role()
        {
            return Role.valueOf(name());
        }
    }

    /** Lets somebody log on. */
    @Command(name = "add",
        description = "Add a participant, who can then log on. Its password is asked for, or read from standard " +
            "input.")
    static final class Add extends VenueCommand
    {
        @Mixin
        private Reason.Optional reason;

        @Parameters(index = "0", paramLabel = "NAME", description = "1 to 32 of a-z, A-Z, 0-9, '.', '_' and '-'.")
        private String name;

        @Option(names = "--role", defaultValue = "TRADER", paramLabel = "ROLE",
            description = "One of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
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
            AccessChanges.checkRole(role.role(), of != null);
            final char[] password = Secrets.newPassword(newPasswordFile, name, output);
            try (GavelClient client = venue.connectOperator(output))
            {
                final Party read = of == null ? null : Party.participant(of, output, "--of");
                AccessChanges.add(name, password, role.role(), read).run(client, reason.of(client.operator()), output);
                ShardCalls.tellLagging(client, output);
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
    static final class ListAll extends QueryCommand
    {
        @Mixin
        private ListOptions list;

        @Option(names = "--prefix", paramLabel = "TEXT", description = "Only names that begin so, in whatever case.")
        private String prefix;

        @Option(names = "--no-customers", description = "Leave out the traders who have signed up.")
        private boolean omitsCustomers;

        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            if (omitsCustomers)
            {
                output.refuseIf(prefix != null, "give either --prefix or --no-customers");
            }
            final DirectoryDesk directory = client.directory();
            final Long afterId = list.after();
            if (prefix != null && afterId != null && afterId >= 0)
            {
                if (afterId > Integer.MAX_VALUE ||
                    VenueOptions.await(directory.participant(afterId.intValue())).isEmpty())
                {
                    throw new CommandFailure("UNKNOWN_PARTICIPANT: --after " + afterId + " is no participant's id");
                }
            }
            final Pages<Participant> pages = omitsCustomers ? directory::members :
                prefix == null ? directory::participants : after -> directory.participants(prefix, after);
            final Table table = new Table(">ID", "NAME", "ROLE", "OF", "KILLED", "DISABLED");
            final Map<Integer, String> names = Participants.names(client);
            list.print(output, pages, new ListOptions.Layout<>(
                "participants", table, Participant::participantId, each -> row(each, table, names)));
        }

        private static ObjectNode row(final Participant each, final Table table, final Map<Integer, String> names)
        {
            final Integer of = each.ofParticipantId() == GavelOperator.NO_PARTICIPANT ? null : each.ofParticipantId();
            table.row(each.participantId(), each.name(), each.role(), of == null ? null : Participants.shown(names, of),
                each.isKilled() ? "yes" : "no", each.isDisabled() ? "yes" : "no");
            return Output.object().put("participantId", each.participantId())
                .put("name", each.name()).put("role", EnumNames.of(each.role()))
                .put("ofParticipantId", of).put("ofParticipant", names.get(each.ofParticipantId()))
                .put("killed", each.isKilled()).put("disabled", each.isDisabled());
        }
    }

    @Command(name = "password", description = "Change a participant's password, and end its other sessions. The new " +
        "password is asked for, or read from standard input.")
    static final class Password extends VenueCommand
    {
        @Mixin
        private Reason.Optional reason;

        @Parameters(index = "0", arity = "0..1", paramLabel = "NAME",
            description = "As an operator: the participant whose password is changed, by name or id (default: that " +
            "of who gives the command).")
        private String name;

        @Option(names = "--new-password-file", paramLabel = "FILE", description = "Its first line is the new password.")
        private Path newPasswordFile;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            final String whose = name == null ? venue.participant(output) : name;
            final char[] password = Secrets.newPassword(newPasswordFile, whose, output);
            try (GavelClient client = name != null ? venue.connectOperator(output) : venue.connectTrader(output))
            {
                final boolean isOwn = name == null || VenueOptions.await(client.self()).name().equals(name);
                final Party who = isOwn ? new Party(Scope.PARTICIPANT, whose, GavelClient::participantId) :
                    Party.participant(name, output, "NAME");
                AccessChanges.password(who, password).run(client, reason.of(client.operator()), output);
                ShardCalls.tellLagging(client, output);
                return 0;
            }
            finally
            {
                Arrays.fill(password, '\0');
            }
        }
    }

    /** An operator's command on one participant. */
    abstract static class OnParticipant extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "NAME", description = "The participant: name or id.")
        private String name;

        Party who()
        {
            return Party.participant(name, output, "NAME");
        }
    }

    @Command(name = "disable", description = "Lock a participant out: its sessions end, its API keys are revoked, " +
        "and its open orders are cancelled.")
    static final class Disable extends OnParticipant
    {
        @Override
        protected Change change()
        {
            return AccessChanges.disable(who());
        }
    }

    @Command(name = "enable", description = "Let a disabled participant log on again.")
    static final class Enable extends OnParticipant
    {
        @Override
        protected Change change()
        {
            return AccessChanges.enable(who());
        }
    }

    @Command(name = "lei", description = "Set a participant's legal entity identifier, for the audit trail.")
    static final class SetLei extends OnParticipant
    {
        @Parameters(index = "1", paramLabel = "LEI", description = TermsChanges.LEI_FORM + ".")
        private String lei;

        @Override
        protected Change change()
        {
            return TermsChanges.lei(who(), lei);
        }
    }

    @Command(name = "require",
        description = "Choose which details a participant's new orders must include, such as the client or the " +
            "decision maker. Orders without them are rejected.")
    static final class Require extends OnParticipant
    {
        @Parameters(index = "1..*", arity = "1..*", paramLabel = "TERM",
            description = "The whole set: " + TermsChanges.TERMS_FORM + ".")
        private List<String> terms;

        @Override
        protected Change change()
        {
            return TermsChanges.require(who(), String.join(" ", terms));
        }
    }

    @Command(name = "terms",
        description = "List each participant's legal entity identifier (LEI), and the details that its orders must " +
            "include, such as the client. Participants with neither are left out.")
    static final class ListTerms extends QueryCommand
    {
        @Mixin
        private ListOptions list;

        @Override
        protected void run(final GavelClient client)
        {
            final Table table = new Table(">ID", "NAME", "LEI", "REQUIRED");
            list.print(output, client.directory()::terms,
                new ListOptions.Layout<>("participants", table, ParticipantTerms::participantId, each ->
                {
                    table.row(each.participantId(), each.name(), each.lei().isEmpty() ? null : each.lei(),
                        TermsChanges.words(each.requiredTerms()));
                    return TermsChanges.document(each);
                }));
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
        protected Change change()
        {
            return AccessChanges.role(who(), role.role(), of == null ? null : Party.participant(of, output, "--of"));
        }
    }
}
