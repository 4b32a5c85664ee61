package io.gavel.client;

import java.util.List;
import java.util.function.BooleanSupplier;

/** A request needs a shard that is out of reach. The message names it. The rest of the venue goes on. */
public final class OutOfReachException extends GavelException
{
    /** Ends the message of a request that was not sent. It may be the repeat of one that was. */
    public static final String NOT_SENT =
        "this try was not sent, but an earlier one may have been executed, so repeat it later with the same id";

    private static final long serialVersionUID = 1L;

    private enum Outcome
    {
        UNSENT(NOT_SENT),
        UNKNOWN("the outcome there is unknown"),
        UNCHANGED("this request has changed nothing, so try again later"),
        UNREAD("this server lacks some of its events, so reads and reports wait until it is back");

        private final String text;

        Outcome(final String text)
        {
            this.text = text;
        }
    }

    private final Outcome outcome;
    private final transient BooleanSupplier isOver;

    public OutOfReachException(final int shardId, final boolean mayBeDone, final BooleanSupplier isOver)
    {
        this(shardId, mayBeDone ? Outcome.UNKNOWN : Outcome.UNSENT, isOver);
    }

    /** For an order that its own shard has rejected, because its funds are on this one. */
    public OutOfReachException(final int shardId)
    {
        this(shardId, Outcome.UNCHANGED, () -> true);
    }

    private OutOfReachException(final int shardId, final Outcome outcome, final BooleanSupplier isOver)
    {
        super("shard " + shardId + " is out of reach: " + outcome.text);
        this.outcome = outcome;
        this.isOver = isOver;
    }

    /** For a restriction that shard 0 has taken, and that these shards have not confirmed. */
    public OutOfReachException(final List<Integer> shardIds)
    {
        super("the change is stored, but may not hold yet on " +
            String.join(" and ", shardIds.stream().map((id) -> "shard " + id).toList()) +
            ": a courier has to bring it there");
        outcome = Outcome.UNKNOWN;
        isOver = () -> true;
    }

    /** For an event reader that can't go on without this shard's events. It says nothing about a command. */
    public static OutOfReachException ofUnreadEvents(final int shardId, final BooleanSupplier isOver)
    {
        return new OutOfReachException(shardId, Outcome.UNREAD, isOver);
    }

    /** Whether a command was sent, so that the shard may have executed it, or may do so when it is back. */
    public boolean mayBeDone()
    {
        return outcome == Outcome.UNKNOWN;
    }

    /** Whether the shard could not be asked, so that it may have an earlier try of the same request. */
    public boolean isUnsent()
    {
        return outcome == Outcome.UNSENT;
    }

    /** Whether the shard takes requests again. */
    public boolean isOver()
    {
        return isOver.getAsBoolean();
    }
}
