package io.gavel.ops.market;

import io.gavel.client.GavelClient;
import io.gavel.client.InstrumentGroup;
import io.gavel.ops.action.CalendarChanges;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueOptions;
import tools.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trading calendars of groups. */
@Command(
    name = "calendar",
    description = "Set and show the trading hours and holidays of groups of instruments.",
    subcommands = {
        CalendarCommand.Set.class,
        CalendarCommand.Show.class,
    })
public final class CalendarCommand extends CommandGroup
{
    /** Sets one. */
    @Command(name = "set", description = {
        "Set the trading calendar of a group of instruments from a JSON file, or to the usual hours by --defaults.",
        "The calendar stores its time zone's rules for the next 20 years. If the law changes them, set it again.",
        "File: {\"zone\": \"America/New_York\", \"preOpen\": \"09:00\", \"openingAuction\": \"09:25\",",
        "\"continuous\": \"09:30\", \"closingAuction\": \"16:00\", \"postClose\": \"16:05\", \"closed\": \"16:30\",",
        "\"weekdays\": [\"MONDAY\", ...], \"holidays\": [\"2026-12-25\"], \"halfDays\": {\"2026-11-27\": \"13:00\"}}",
        "Only zone is required. The times shown here are the defaults, and the default days are Monday to Friday."
    })
    static final class Set extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "GROUP", description = "0 to 255.")
        private String group;

        @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "The calendar, JSON.")
        private Path file;

        @Option(names = "--defaults",
            description = "The usual hours, Monday to Friday, instead of a file. Holidays and half days stay.")
        private boolean isDefaults;

        @Option(names = "--zone", paramLabel = "ZONE",
            description = "With --defaults: the time zone of the hours (default: as it is, at first America/New_York).")
        private String zone;

        @Override
        protected Change change() throws IOException
        {
            final int groupId = PhaseCommand.groupId(group, output);
            output.refuseIf(isDefaults == (file != null), "name a FILE, or give --defaults");
            output.refuseIf(zone != null && !isDefaults, "--zone goes with --defaults; a file names its own");
            if (!isDefaults)
            {
                return CalendarChanges.set(groupId, CalendarFile.read(file));
            }
            return CalendarChanges.setUsualHours(groupId, zone == null ? null : CalendarFile.zone(zone, "--zone"));
        }
    }

    /** Shows what they come to. */
    @Command(name = "show",
        description = "Show the groups of instruments that have a trading calendar, and when each group next changes " +
            "its trading phase, for example from auction to continuous trading.")
    static final class Show extends QueryCommand
    {
        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            final List<InstrumentGroup> groups = VenueOptions.await(client.groups()).stream()
                .filter(each -> each.nextPhaseAt() != null).toList();
            final ObjectNode document = Output.object();
            final Table table = PhaseCommand.groups(groups, document.putArray("groups"));
            output.print(document, groups.isEmpty() ?
                "no group has a calendar: each trades continuously" : table.toString());
        }
    }
}
