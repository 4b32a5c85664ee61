package io.gavel.ops.market;

import io.gavel.client.GavelClient;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** When the day ends in markets that never close. */
@Command(
    name = "day-roll",
    description = "Set and show when the trading day ends for instruments that trade around the clock.",
    subcommands = {
        DayRollCommand.Set.class,
        DayRollCommand.Off.class,
        DayRollCommand.Show.class,
    })
public final class DayRollCommand extends CommandGroup
{
    @Command(name = "set",
        description = "Set the time at which each trading day ends for instruments that have no trading calendar.")
    static final class Set extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "TIME", description = "Such as 17:00.")
        private String time;

        @Option(names = "--zone", paramLabel = "ZONE",
            description = "The time zone of TIME (default: as it is, and at first UTC).")
        private String zone;

        @Override
        protected Change change()
        {
            return MarketChanges.roll(time, zone);
        }
    }

    @Command(name = "off",
        description = "Stop ending the trading day automatically for instruments that have no trading calendar. " +
            "Their day then ends only when you run ./gavel close-day.")
    static final class Off extends ChangeCommand
    {
        @Override
        protected Change change()
        {
            return MarketChanges.roll(null);
        }
    }

    @Command(name = "show", description = "Show when the day ends for instruments without a calendar.")
    static final class Show extends QueryCommand
    {
        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            final Change.Outcome roll = MarketChanges.rolling(VenueOptions.await(client.dayRoll()).orElse(null));
            output.print(roll.document(), roll.text());
        }
    }
}
