package io.gavel.chaos.simulation;

import io.gavel.venue.AdminCommand;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** One step of a {@link Comparison}. It can follow any other, so a story that fails can be shortened. */
record ComparedStep(Enum<?> kind, long seed)
{
    /** The steps that are no commands. */
    enum Event
    {
        READ_ONE, READ_ALL, HOUR_PASSES, SHARD_RESTARTS, FUNDS_SHIFT, SECOND_COURIER, COURIERS_PAUSE, COURIERS_DIE,
        SHARD_LEAVES, ALL_RETURN
    }

    private static final int STEPS = 90;
    private static final List<AdminCommand> FREQUENT = List.of(AdminCommand.MOVE_ASSET, AdminCommand.MOVE_ASSET,
        AdminCommand.SET_LIMIT, AdminCommand.SET_LIMIT, AdminCommand.KILL, AdminCommand.HALT, AdminCommand.CLOSE_DAY,
        AdminCommand.ADJUST_BALANCE, AdminCommand.TRANSFER, AdminCommand.REPORT_DEPOSIT,
        AdminCommand.REQUEST_WITHDRAWAL);
    // Chance alone rarely spends a deposit before it is reversed.
    private static final List<AdminCommand> DEBT = List.of(AdminCommand.REPORT_DEPOSIT, AdminCommand.ADJUST_BALANCE,
        AdminCommand.REPORT_DEPOSIT, AdminCommand.SETTLE_DEBT);
    // What soon follows a step, with the same seed. So trading is not stopped for most of a story.
    private static final Map<Enum<?>, Enum<?>> ENDS = Map.of(AdminCommand.KILL, AdminCommand.RELEASE,
        AdminCommand.HALT, AdminCommand.RESUME_TRADING, AdminCommand.REPORT_DEPOSIT, AdminCommand.REPORT_DEPOSIT,
        AdminCommand.DISABLE_PARTICIPANT, AdminCommand.ENABLE_PARTICIPANT, Event.COURIERS_DIE, Event.ALL_RETURN,
        Event.SHARD_LEAVES, Event.ALL_RETURN, AdminCommand.ADD_API_KEY, AdminCommand.RESEAL_API_KEY,
        AdminCommand.REQUEST_WITHDRAWAL, AdminCommand.REPORT_WITHDRAWAL);

    /** Each story favours a few commands, so that they meet each other. Any four seeds in a row have all commands. */
    static List<ComparedStep> story(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        // Drawing the later ones too would give each seed another story.
        final List<AdminCommand> all = List.of(AdminCommand.values()).subList(0, AdminCommand.SKIP_IDS.ordinal() + 1);
        final List<AdminCommand> favoured = Stream.generate(() -> any(all, random)).limit(5).toList();
        final List<ComparedStep> steps = new ArrayList<>();
        while (steps.size() < STEPS)
        {
            final int dice = random.nextInt(100);
            final Enum<?> kind = dice < 50 ? ComparedOrders.Kind.NEW_ORDER : dice < 55 ? ComparedOrders.Kind.REPLACE :
                dice < 62 ? any(List.of(ComparedOrders.Kind.values()), random) : dice < 75 ? any(FREQUENT, random) :
                dice < 87 ? any(favoured, random) : any(List.of(Event.values()), random);
            final boolean isRetry = steps.size() > 10 && 0 == random.nextInt(12);
            steps.add(
                isRetry ? steps.get(steps.size() - 1 - random.nextInt(10)) : new ComparedStep(kind, random.nextLong()));
        }
        all.stream().filter((each) -> each.ordinal() % 4 == seed % 4)
            .forEach((each) -> steps.add(random.nextInt(STEPS), new ComparedStep(each, random.nextLong())));
        for (int i = steps.size() - 1; i >= 0; i--)
        {
            final ComparedStep step = steps.get(i);
            if (ENDS.containsKey(step.kind))
            {
                steps.add(Math.min(steps.size(), i + 1 + random.nextInt(12)),
                    new ComparedStep(ENDS.get(step.kind), step.seed));
            }
        }
        final long ofDebtor = random.nextLong();
        steps.addAll(steps.size() - 5, DEBT.stream().map((each) -> new ComparedStep(each, ofDebtor)).toList());
        final SplittableRandom ofTerms = new SplittableRandom(~seed);
        Stream.of(AdminCommand.SET_LEI, AdminCommand.SET_REQUIRED_TERMS)
            .forEach((each) -> steps.add(new ComparedStep(each, ofTerms.nextLong())));
        ofTerms.longs(6).forEach((each) -> steps.add(new ComparedStep(ComparedOrders.Kind.NEW_ORDER, each)));
        steps.add(new ComparedStep(AdminCommand.SET_WORTH_LIMIT, seed));
        steps.add(new ComparedStep(AdminCommand.SET_LEASE, 0));
        Stream.of(ComparedStaff.Kind.values()).forEach((each) -> steps.add(new ComparedStep(each, seed)));

        return steps;
    }

    /** The same story, in which worth limits are set all along. */
    static List<ComparedStep> storyWithWorthLimits(final long seed)
    {
        final List<ComparedStep> steps = story(seed);
        for (int i = 0; i < STEPS; i += 9)
        {
            steps.add(i, new ComparedStep(AdminCommand.SET_WORTH_LIMIT, seed * STEPS + i));
        }
        return steps;
    }

    private static <T> T any(final List<T> choices, final SplittableRandom random)
    {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Makes the call of a command or of a single read. */
    CompletableFuture<?> call(final ComparedVenue venue)
    {
        return kind instanceof AdminCommand command ? new ComparedCommands(seed, venue).send(command) :
            kind instanceof ComparedStaff.Kind staff ? ComparedStaff.send(staff, seed, venue) :
            kind instanceof ComparedOrders.Kind order ? new ComparedOrders(seed, venue).send(order) :
            new ComparedDice(seed, venue).any(ComparedReads.all(venue)).get();
    }
}
