package io.gavel.engine.market;

import io.gavel.engine.calendar.DayRoll;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.TradingPhase;
import java.util.ArrayList;
import java.util.List;

/** The groups of instruments, the steps that instruments take in slices, and whether the whole market is halted. */
public final class Markets
{
    /** Groups are 0 to one less than this. */
    public static final int GROUPS = 256;

    /** Of a step that concerns every group. */
    public static final int EVERY_GROUP = -1;

    private final Group[] groups = new Group[GROUPS];
    private final List<Step> steps = new ArrayList<>();
    private boolean isHalted;
    private Step resume;
    private DayRoll roll;
    private long sumOfDates;
    private long nextRollNs = Group.NO_CHANGE;

    /** Groups without calendars, in continuous trading. */
    public Markets()
    {
        for (int id = 0; id < GROUPS; id++)
        {
            groups[id] = new Group(id, null, TradingPhase.CONTINUOUS, 0, Group.NO_CHANGE);
        }
    }

    /** Instruments go into a phase, end their day, or go on after a halt of the market: one after the other, by id. */
    public static final class Step
    {
        /** Whose instruments: group id, {@link Markets#EVERY_GROUP} for all. */
        public final int groupId;
        /** Where they go: the null value where an operator or a roll ends their day, or a halt ends. */
        public final TradingPhase phase;
        /** Whether a calendar or a roll says so, or an operator. */
        public final boolean isBySchedule;
        /** When the auctions end that the end of a halt begins: log time, 0 where it begins none. */
        public final long auctionUntilNs;
        /** How far it has come: instrument id, 0 at first. */
        public int lastInstrumentId;

        /** A step that instruments up to an id have taken. */
        public Step(
            final int groupId, final TradingPhase phase, final boolean isBySchedule, final long auctionUntilNs,
            final int lastInstrumentId)
        {
            this.groupId = groupId;
            this.phase = phase;
            this.isBySchedule = isBySchedule;
            this.auctionUntilNs = auctionUntilNs;
            this.lastInstrumentId = lastInstrumentId;
        }
    }

    public Group group(final int groupId)
    {
        return groups[groupId];
    }

    /** Puts a group in the place of the one with its id. */
    public void group(final Group group)
    {
        sumOfDates += group.tradingDate() - groups[group.groupId()].tradingDate();
        groups[group.groupId()] = group;
    }

    /** Of all groups, so it changes whenever one of them comes to another date. */
    public long sumOfDates()
    {
        return sumOfDates;
    }

    public static boolean isGroup(final int groupId)
    {
        return groupId >= 0 && groupId < GROUPS;
    }

    public boolean hasCalendar(final Instrument instrument)
    {
        return null != groups[instrument.trading().groupId].calendar();
    }

    /** When the day ends for instruments without a calendar: null where only an operator ends it. */
    public DayRoll roll()
    {
        return roll;
    }

    /** In log time; {@link Group#NO_CHANGE} where days do not roll. */
    public long nextRollNs()
    {
        return nextRollNs;
    }

    public void roll(final DayRoll next, final long nextNs)
    {
        roll = next;
        nextRollNs = nextNs;
    }

    /** What is under way, in order, but for the end of a halt. */
    public List<Step> steps()
    {
        return steps;
    }

    /** Whether an operator halted the whole market, and has not resumed it. */
    public boolean isHalted()
    {
        return isHalted;
    }

    /** Whether a halt of the whole market still binds an instrument: until the market is resumed and its turn comes. */
    public boolean isHalted(final int instrumentId)
    {
        return isHalted || null != resume && instrumentId > resume.lastInstrumentId;
    }

    /** Halts or resumes the whole market; a resume that is under way is over. */
    public void halted(final boolean halted)
    {
        isHalted = halted;
        resume = null;
    }

    /** The end of a halt that is under way: null for none. */
    public Step resume()
    {
        return resume;
    }

    /** Begins, or with null is done with, the end of a halt. */
    public void resume(final Step next)
    {
        resume = next;
    }
}
