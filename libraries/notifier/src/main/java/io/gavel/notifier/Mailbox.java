package io.gavel.notifier;

import io.gavel.database.Sql;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Takes the place of a mail server or of push services: it keeps each person's newest messages for him to read. */
record Mailbox(Store store, Queues queues, NotifierSettings settings) implements Carrier
{
    static final int OF_PERSON_MAX = 100;

    @Override
    public CompletableFuture<Result> send(final Message message, final Contacts contacts)
    {
        final ObjectNode letter =
            JsonNodeFactory.instance.objectNode().put("id", message.id()).put("channel", message.channel().name())
            .put("type", message.type()).put("time", Instant.ofEpochMilli(message.timeMs()).toString());
        if (Channel.EMAIL == message.channel())
        {
            final Optional<Mail> mail = Mail.of(message, contacts, settings);
            if (mail.isEmpty())
            {
                return completedFuture(Result.DONE);
            }
            letter.put("to", mail.get().to()).put("subject", mail.get().subject()).put("text", mail.get().text());
        }
        else if (contacts.browsers.isEmpty())
        {
            return completedFuture(new Result(Verdict.REFUSED, "no browser is subscribed"));
        }
        else
        {
            letter.put("subject", message.title()).put("text", message.fullText())
                .put("payload", PushCarrier.payload(message, settings.name()));
        }
        return completedFuture(store.transact(sql -> keep(sql, message, letter)));
    }

    private Result keep(final Sql sql, final Message message, final ObjectNode letter)
    {
        sql.update("INSERT INTO notifier_mailbox VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING", message.id(),
            message.person(),
            queues.nextNumber(), letter.toString());
        sql.update("DELETE FROM notifier_mailbox WHERE person = ? AND number <= (SELECT number FROM notifier_mailbox " +
            "WHERE person = ? ORDER BY number DESC LIMIT 1 OFFSET " + OF_PERSON_MAX + ")", message.person(),
            message.person());
        return Result.DONE;
    }

    /** A person's letters as JSON objects, oldest first. */
    static List<String> of(final Sql sql, final String person)
    {
        return sql.list(
            row -> row.getString(1), "SELECT letter FROM notifier_mailbox WHERE person = ? ORDER BY number", person);
    }

    @Override
    public int underWayMax()
    {
        return 16;
    }
}
