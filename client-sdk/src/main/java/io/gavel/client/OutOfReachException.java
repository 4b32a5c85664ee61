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

    private final boolean mayBeDone;
    private final transient BooleanSupplier isOver;

    public OutOfReachException(final int shardId, final boolean mayBeDone, final BooleanSupplier isOver)
    {
        this(shardId, mayBeDone ? "the outcome there is unknown" : NOT_SENT, mayBeDone, isOver);
    }

    /** For an order that its own shard has rejected, because its funds are on this one. */
    public OutOfReachException(final int shardId)
    {
        this(shardId, "this request has changed nothing, so try again later", false, () -> true);
    }

    private OutOfReachException(
        final int shardId, final String outcome, final boolean mayBeDone, final BooleanSupplier isOver)
    {
        super("shard " + shardId + " is out of reach: " + outcome);
        this.mayBeDone = mayBeDone;
        this.isOver = isOver;
    }

    /** For a restriction that shard 0 has taken, and that these shards have not confirmed. */
    public OutOfReachException(final List<Integer> shardIds)
    {
        super("the change is stored, but may not hold yet on " +
            String.join(" and ", shardIds.stream().map((id) -> "shard " + id).toList()) +
            ": a courier has to bring it there");
        mayBeDone = true;
        isOver = () -> true;
    }

    /** Whether a command was sent, so that the shard may have executed it, or may do so when it is back. */
    public boolean mayBeDone()
    {
        return mayBeDone;
    }

    /** Whether the shard takes requests again. */
    public boolean isOver()
    {
        return isOver.getAsBoolean();
    }
}
