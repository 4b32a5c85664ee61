package io.gavel.ops.console;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.http.ApiException;
import io.gavel.ops.action.Change;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.trading.http.TradingJson;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A request of somebody who is logged on. A wrong argument is an {@link ApiException} that names it. */
final class Call
{
    private static final int ARGUMENT_LENGTH_MAX = 200;
    private static final int QUERY_SECONDS = 10;
    private static final String BEGINS_WITH_WORD =
        "(the|account|participant|group|asset|instrument|trade|fee class|fees go) .*";

    private final Person person;
    private final Map<String, String> arguments;
    private final String why;
    private final Map<String, String> shownOnce = new LinkedHashMap<>();
    // Null for the whole venue.
    private GavelClient shard;
    // The request that the audit trail knows.
    private Call whole = this;
    private boolean isUrgent;
    private AdminReport report;

    Call(final Person person, final Map<String, String> arguments, final String why)
    {
        this.person = person;
        this.arguments = arguments;
        this.why = why;
    }

    Person person()
    {
        return person;
    }

    /** The person's own session. It throws at once where the venue is out of reach. */
    GavelClient client()
    {
        return shard != null ? shard : isUrgent ? person.clientOfAnyShard() : person.client();
    }

    /** How many shards the venue has: 1 without shards. */
    int shardCount()
    {
        return client().shards().placement().map().count();
    }

    /** The argument {@code shard}; 0 without it. */
    int shardId(final int count)
    {
        return has("shard") ? (int)number("shard", 0, count - 1) : 0;
    }

    /** From here on the call needs no particular shard, as it stops trading or lets it go on. */
    Call urgent()
    {
        isUrgent = true;
        return this;
    }

    /** The same request, which asks one shard alone. */
    Call on(final int shardId)
    {
        final Call call = new Call(person, arguments, why);
        call.whole = whole;
        call.shard = client().shard(shardId);
        return call;
    }

    /** The same request on each shard that answers, from the lowest id on. */
    List<Call> onReachable()
    {
        final List<Integer> away = outOfReach();
        return IntStream.range(0, shardCount()).filter(id -> !away.contains(id)).mapToObj(this::on).toList();
    }

    /** The same request on a shard that answers. All have the participants, the accounts and the switches. */
    Call onAny()
    {
        return onReachable().stream().findFirst().orElseThrow(Person::venueAway);
    }

    /** The shards with which the person has no session now. */
    List<Integer> outOfReach()
    {
        return client().isSharded() ? ShardCalls.outOfReach(client()) : List.of();
    }

    /** Gives the sentence where every shard shows that it is true. Else it throws, and names those away. */
    String verifiedOnEach(final Predicate<Call> isSo, final String sentence)
    {
        final List<Integer> away = outOfReach();
        verified(onReachable().stream().allMatch(isSo), sentence);
        if (!away.isEmpty())
        {
            throw new CommandFailure(sentence + " But there is no answer from " + ShardCalls.named(away) +
                ": do it again when the overview shows a leader there.");
        }
        return sentence;
    }

    /** Sends commands under the person's name and reason. For an action's step only. */
    GavelOperator operator()
    {
        return client().operator().because(why);
    }

    /** All of them, unchecked. */
    Map<String, String> arguments()
    {
        return arguments;
    }

    boolean has(final String name)
    {
        return arguments.get(name) != null && !arguments.get(name).isBlank();
    }

    String text(final String name)
    {
        final String text = has(name) ? arguments.get(name).strip() : "";
        if (text.isEmpty() || text.length() > ARGUMENT_LENGTH_MAX || text.chars().anyMatch(Character::isISOControl))
        {
            throw ApiException.invalidParameter(name + ": expected 1 to " + ARGUMENT_LENGTH_MAX + " characters");
        }
        return text;
    }

    /** Null where it is empty. */
    String optional(final String name)
    {
        return has(name) ? text(name) : null;
    }

    /** Its words, with commas or spaces between them. Only the size of a request bounds them. */
    List<String> words(final String name)
    {
        return !has(name) ? List.of() :
            Stream.of(arguments.get(name).split("[,\\s]+")).filter(word -> !word.isEmpty()).toList();
    }

    /** As it was typed, with the spaces around it. */
    String secret(final String name)
    {
        text(name);
        return arguments.get(name);
    }

    long number(final String name, final long min, final long max)
    {
        final BigInteger number = has(name) && text(name).matches("-?\\d+") ? new BigInteger(text(name)) : null;
        if (number == null || number.bitLength() >= Long.SIZE || number.longValue() < min || number.longValue() > max)
        {
            throw ApiException.invalidParameter(
                name + ": expected a whole number from " + min + (max == Long.MAX_VALUE ? " on" : " to " + max));
        }
        return number.longValue();
    }

    /** The id of an account, which is given by that id or by the name of a trader who has only one. */
    long accountId(final String name) throws InterruptedException
    {
        if (!has(name) || text(name).matches("[+-]?\\d+"))
        {
            return number(name, 1, Long.MAX_VALUE);
        }
        try
        {
            return AccountArgument.parse(text(name)).id(client());
        }
        catch (final IllegalArgumentException | CommandFailure e)
        {
            if (e instanceof CommandFailure failure && failure.exitStatus() != Errors.WRONG_ARGUMENT)
            {
                throw e;
            }
            throw ApiException.invalidParameter(name + ": " + e.getMessage());
        }
    }

    BigDecimal decimal(final String name)
    {
        return TradingJson.decimal(name, has(name) ? text(name) : null);
    }

    <E extends Enum<E>> E choice(final String name, final Class<E> type)
    {
        final List<String> choices = Field.choice(name, name, (Object[])type.getEnumConstants()).choices();
        ApiException.check(choices.contains(text(name)), name + ": expected one of " + choices);
        return Enum.valueOf(type, text(name));
    }

    /** Waits for the answer to a query. */
    static <T> T await(final CompletableFuture<T> answer)
    {
        return limited(answer).join();
    }

    /** The same answer, which fails once a page has waited long enough for it. */
    static <T> CompletableFuture<T> limited(final CompletableFuture<T> answer)
    {
        return answer.copy().orTimeout(QUERY_SECONDS, TimeUnit.SECONDS);
    }

    /** Waits for a command's result, and ties the audit trail's row to its event. It throws where it was refused. */
    long done(final CompletableFuture<AdminReport> answer) throws InterruptedException
    {
        report = VenueOptions.await(answer);
        whole.report = report;
        if (report.isRejected())
        {
            throw new ApiException(422, report.rejectReason().name(), Rejections.sentence(report.rejectReason()));
        }
        return report.resultId();
    }

    /**
     * The plan of a change that the command line makes too.
     *
     * @param confirmation what the person has to type, or null.
     * @param facts        what the console has seen of the venue, a sentence each.
     */
    Action.Plan plan(final Change change, final String confirmation, final Review review, final String... facts)
    {
        return new Action.Plan(change.sentence(), Stream.concat(Stream.of(facts), change.reach().stream()).toList(),
            confirmation, () ->
        {
            final String text = change.make(client(), operator(), this::done).text();
            // A name keeps its case.
            return review.of((text.matches(BEGINS_WITH_WORD) ?
                Character.toUpperCase(text.charAt(0)) + text.substring(1) : text) + ".");
        });
    }

    /** Looks at the venue after a change, and gives the sentence of its outcome with what was seen. */
    interface Review
    {
        String of(String outcome) throws InterruptedException;
    }

    /**
     * Has the page show a value beside the action's result. The audit trail does not get it, so it may be a secret.
     * Call it before the command is sent.
     */
    void showOnce(final String label, final String value)
    {
        shownOnce.put(label, value);
    }

    Map<String, String> shownOnce()
    {
        return shownOnce;
    }

    /** Of the last command; null before the first. */
    AdminReport report()
    {
        return report;
    }

    /** Gives the sentence where the venue shows that it is true. */
    static String verified(final boolean isSo, final String sentence)
    {
        if (!isSo)
        {
            throw new CommandFailure("the venue took the command, but does not show this: " + sentence);
        }
        return sentence;
    }
}
