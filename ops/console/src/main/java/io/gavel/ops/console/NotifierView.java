package io.gavel.ops.console;

import io.gavel.database.DatabaseException;
import io.gavel.http.ApiException;
import io.gavel.notifier.Channel;
import io.gavel.notifier.DeadLetters;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierSettings;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.process.Threads;
import io.gavel.schema.Role;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The notifier's queues and dead letters. The console only puts a letter back into its queue, and a gateway sends it.
 */
final class NotifierView implements View
{
    private static final int LETTERS_MAX = 200;
    private static final int WAIT_SECONDS = 3;
    private static final int REFRESH_SECONDS = 5;
    private static final String SEND_AGAIN = "send-again";
    private static final String SEND_ALL_AGAIN = "send-all-again";
    private static final String AWAY = "The notifier's database can't be read.";

    private final ExecutorService reader = Executors.newSingleThreadExecutor(Threads.daemons("console-notifier"));
    private final Notifier notifier;
    private final DeadLetters letters;
    // All requests share one read. While that hangs they fail at once, and so leave their threads to the other views.
    private CompletableFuture<Seen> reading;
    private CompletableFuture<Seen> answer;

    private record Seen(List<DeadLetters.Count> counts, List<DeadLetters.Letter> newest)
    {
    }

    NotifierView(final NotifierSettings settings)
    {
        notifier = Notifier.open(settings);
        letters = notifier.deadLetters();
    }

    @Override
    public String title()
    {
        return "Notifier";
    }

    @Override
    public Page page(final Call call)
    {
        final Page page = new Page(title(), REFRESH_SECONDS);
        final Seen seen;
        try
        {
            seen = look();
        }
        catch (final CommandFailure e)
        {
            return page.banner(Tone.BAD, AWAY, List.of(e.getMessage()));
        }
        final Page.Panel queues =
            page.panel("Queues").columns("Channel", "#Waiting", "#Oldest is overdue by, s", "#Dead", "");
        for (final DeadLetters.Count count : seen.counts)
        {
            queues.row(count.channel(), Units.count(count.waiting()), Units.count(count.overdueSeconds()),
                Units.count(count.dead()),
                count.dead() == 0 ? "" : Cell.button("Send all again", SEND_ALL_AGAIN, "channel", count.channel()));
        }
        final Page.Panel dead = page.panel("Dead letters").empty("No message was given up.")
            .columns("Given up (UTC)", "Person", "Channel", "Text", "#Attempts", "Last error", "");
        for (final DeadLetters.Letter letter : seen.newest)
        {
            dead.row(letter.time(), letter.person(), letter.channel(), letter.title(), letter.attempts(),
                letter.error(),
                Cell.button("Send again", SEND_AGAIN, "id", letter.id()));
        }
        dead.note(seen.newest.size() < LETTERS_MAX ? null : "These are the newest " + LETTERS_MAX + ".");
        return page;
    }

    @Override
    public List<Action> actions()
    {
        return List.of(
            new Action(SEND_AGAIN, "Send a dead letter again", Role.OPERATOR, List.of(), this::planOne),
            new Action(SEND_ALL_AGAIN, "Send all dead letters again", Role.OPERATOR, List.of(), this::planAll));
    }

    private Action.Plan planOne(final Call call)
    {
        final String id = call.text("id");
        final DeadLetters.Letter letter = look().newest.stream().filter(each -> each.id().equals(id)).findAny()
            .orElseThrow(NotifierView::noSuchLetter);
        final String what = "The " + letter.channel() + " message to " + letter.person();
        return new Action.Plan(what + " goes back into its queue, and keeps its id.",
            List.of("It says: " + letter.title(), "Its last error was: " + letter.error()), null, () ->
            {
                if (!change(() -> letters.sendAgain(id)))
                {
                    throw noSuchLetter();
                }
                return what + " is back in its queue.";
            });
    }

    private Action.Plan planAll(final Call call)
    {
        final Channel channel = call.choice("channel", Channel.class);
        final long dead =
            look().counts.stream().filter(count -> count.channel() == channel).mapToLong(DeadLetters.Count::dead).sum();
        if (dead == 0)
        {
            throw new ApiException(404, "NOT_FOUND", channel + " has no dead letters");
        }
        return new Action.Plan("All dead letters of " + channel + " go back into its queue, and keep their ids.",
            List.of("It has " + Units.count(dead) + " now.",
            "People get each one, however old it is. None goes into a digest."),
            channel.name(), () -> "Dead letters of " + channel + " that are back in its queue: " +
            Units.count(change(() -> letters.sendAgain(channel))) + ".");
    }

    private static ApiException noSuchLetter()
    {
        return new ApiException(404, "NOT_FOUND",
            "it is not among the newest " + LETTERS_MAX + " dead letters: somebody may have sent it again");
    }

    private static <T> T change(final Supplier<T> change)
    {
        try
        {
            return change.get();
        }
        catch (final DatabaseException e)
        {
            throw new CommandFailure(e.getMessage() + ". It may have been done all the same", e);
        }
    }

    private Seen look()
    {
        try
        {
            return read().join();
        }
        catch (final CompletionException e)
        {
            throw new CommandFailure(e.getCause() instanceof TimeoutException ?
                "the notifier's database has not answered for " + WAIT_SECONDS + " seconds" :
                Errors.describe(e.getCause()), e);
        }
    }

    private synchronized CompletableFuture<Seen> read()
    {
        if (reading == null || reading.isDone())
        {
            reading = CompletableFuture.supplyAsync(
                () -> new Seen(letters.counts(), letters.list(LETTERS_MAX)), reader);
            answer = reading.copy().orTimeout(WAIT_SECONDS, TimeUnit.SECONDS);
        }
        return answer;
    }

    @Override
    public void close()
    {
        reader.shutdownNow();
        notifier.close();
    }
}
