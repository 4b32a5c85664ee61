package io.gavel.client.query;

import io.gavel.client.QueryRejectedException;
import io.gavel.client.transport.Message;
import io.gavel.client.transport.Transport;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.RejectReason;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;

/** A question to the venue, asked page by page. It changes nothing, so it is asked again where no answer comes. */
public final class Query<D extends MessageDecoderFlyweight, R, T>
{
    /** Asks for the page behind a cursor. */
    @FunctionalInterface
    interface Question
    {
        MessageEncoderFlyweight write(long correlationId, long cursor);
    }

    /** Reads the rows of a page; gives the cursor of the next. */
    @FunctionalInterface
    interface Page<D, R>
    {
        long read(D reply, InstrumentCache instruments, List<R> rows);
    }

    private final String description;
    private final long noCursor;
    private final Question question;
    private final D reply;
    private final Page<D, R> page;
    private final Function<List<R>, T> answer;
    private final List<R> rows = new ArrayList<>();
    private CompletableFuture<T> future = new CompletableFuture<>();
    private int onBehalfOf = Message.ONESELF;
    private long cursor;
    // Of the page that is being asked for; a new one for each page.
    private long correlationId;
    private long sentNs;
    private boolean isSent;

    /**
     * A query.
     *
     * @param description in a few words, for a person.
     * @param noCursor    asks for the first page, and comes with the last.
     * @param answer      of all rows; null where there is no such order.
     */
    Query(
        final String description,
        final long noCursor,
        final Question question,
        final D reply,
        final Page<D, R> page,
        final Function<List<R>, T> answer)
    {
        this.description = description;
        this.noCursor = noCursor;
        this.question = question;
        this.reply = reply;
        this.page = page;
        this.answer = answer;
        cursor = noCursor;
    }

    public CompletableFuture<T> future()
    {
        return future;
    }

    /** Completes this one in place of its own; to be set before it is asked. */
    public void future(final CompletableFuture<T> newFuture)
    {
        future = newFuture;
    }

    /** Asks for a participant, as a gateway may; to be set before it is asked. */
    public void onBehalfOf(final int participantId)
    {
        onBehalfOf = participantId;
    }

    void beginPage(final long newCorrelationId)
    {
        correlationId = newCorrelationId;
        isSent = false;
    }

    boolean isDue(final long nowNs, final long timeoutNs)
    {
        return !isSent || nowNs - sentNs > timeoutNs;
    }

    /** The question for the next page. */
    public DirectBuffer message()
    {
        return Message.bytes(question.write(correlationId, cursor), onBehalfOf);
    }

    boolean send(final long nowNs, final Transport transport)
    {
        final DirectBuffer message = message();
        isSent = transport.send(message, 0, message.capacity());
        sentNs = nowNs;
        return isSent;
    }

    void resend()
    {
        isSent = false;
    }

    boolean isAnsweredBy(final MessageHeaderDecoder header)
    {
        return header.templateId() == reply.sbeTemplateId();
    }

    /**
     * Takes a page, and completes the future with the last one.
     *
     * @return true where it was the last one.
     * @throws NoSuchElementException where it names an instrument that is not known yet; it can be taken again.
     */
    boolean onPage(
        final DirectBuffer buffer,
        final int offset,
        final MessageHeaderDecoder header,
        final InstrumentCache instruments)
    {
        reply.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        final List<R> read = new ArrayList<>();
        cursor = page.read(reply, instruments, read);
        rows.addAll(read);
        if (cursor != noCursor)
        {
            return false;
        }
        final T result = answer.apply(rows);
        if (result == null)
        {
            reject(RejectReason.UNKNOWN_ORDER);
        }
        else
        {
            future.complete(result);
        }
        return true;
    }

    void reject(final RejectReason reason)
    {
        fail(new QueryRejectedException(description + " was refused: " + reason, reason));
    }

    /** No answer will come. */
    public void fail(final Throwable cause)
    {
        future.completeExceptionally(cause);
    }

    @Override
    public String toString()
    {
        return description;
    }
}
