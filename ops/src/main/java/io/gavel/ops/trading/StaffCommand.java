package io.gavel.ops.trading;

import io.gavel.client.GavelClient;
import io.gavel.client.Staff;
import io.gavel.client.StaffLogon;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.StaffChanges;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.Table;
import io.gavel.schema.LogonKind;
import io.gavel.venue.EnumNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** How operators and risk officers log on. */
@Command(
    name = "staff",
    description = "Set how staff log on, and whether sensitive commands need a second person's approval.",
    subcommands = {
        StaffCommand.ListAll.class, StaffCommand.Logon.class, StaffCommand.Demand.class, StaffCommand.ResetFactor.class,
        ProposalCommand.Control.class,
    })
public final class StaffCommand extends CommandGroup
{
    enum KindName
    {
        PERSON, PROVIDER, SERVICE, EMERGENCY, CONSOLE
    }

    enum Position
    {
        ON, OFF
    }

    @Command(name = "list", description = "List how operators, risk officers and consoles log on.")
    static final class ListAll extends QueryCommand
    {
        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            final Staff staff = StaffChanges.list(client);
            final Table table = new Table(">ID", "NAME", "ROLE", "KIND", "LOGS ON BY", ">PASSES");
            final ObjectNode document = Output.object().put("demanded", staff.isDemanded());
            final ArrayNode rows = document.putArray("staff");
            for (final StaffLogon each : staff.logons())
            {
                table.row(each.participantId(), each.name(), each.role(), each.kind(), way(each), each.passes());
                rows.addObject().put("participantId", each.participantId()).put("name", each.name())
                    .put("role", EnumNames.of(each.role())).put("kind", EnumNames.of(each.kind()))
                    .put("disabled", each.isDisabled()).put("needsPass", each.needsPass())
                    .put("hasFactor", each.factorId() != 0).put("passes", each.passes())
                    .put("unclaimed", each.isUnclaimed());
            }
            output.print(document, "the demand is " + (staff.isDemanded() ? "on" : "off") + "\n" + table);
        }

        private static String way(final StaffLogon logon)
        {
            if (logon.isDisabled())
            {
                return "nothing: disabled";
            }
            if (!logon.needsPass())
            {
                return "password alone";
            }
            if (logon.isUnclaimed())
            {
                return "single sign-on: unclaimed";
            }
            if (logon.kind() == LogonKind.PROVIDER)
            {
                return logon.factorId() != 0 ? "single sign-on, second factor" : "single sign-on";
            }
            return logon.factorId() != 0 ? "second factor" : "nothing: must enrol";
        }
    }

    @Command(name = "logon",
        description = "Set how a participant must log on, for example as a person with a second factor, by single " +
            "sign-on, or as a service.")
    static final class Logon extends ParticipantCommand.OnParticipant
    {
        @Parameters(index = "1", paramLabel = "KIND", description = "One of ${COMPLETION-CANDIDATES}.")
        private KindName kind;

        @Override
        protected Change change()
        {
            return StaffChanges.kind(who(), LogonKind.valueOf(kind.name()));
        }
    }

    @Command(name = "demand",
        description = "Choose whether all staff must log on with a second factor or by single sign-on.")
    static final class Demand extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "on|off",
            description = "With on, only logons of the kinds SERVICE and EMERGENCY are exempt.")
        private Position position;

        @Override
        protected Change change()
        {
            return position == Position.ON ? StaffChanges.demand() : StaffChanges.endDemand();
        }
    }

    @Command(name = "reset-factor",
        description = "Reset the second factor of a member of staff who has lost it, so that they can register a " +
            "new one.")
    static final class ResetFactor extends ParticipantCommand.OnParticipant
    {
        @Override
        protected Change change()
        {
            return StaffChanges.resetFactor(who());
        }
    }
}
