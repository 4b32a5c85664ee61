package io.gavel.ops.cli;

import io.gavel.client.AccountSummary;
import io.gavel.client.DirectoryPage;
import io.gavel.client.GavelClient;
import io.gavel.client.Participant;
import io.gavel.client.QueryRejectedException;

import java.io.IOException;
import java.math.BigInteger;
import java.util.stream.Collectors;

/**
 * An account as a person gives it: by its id, or by the name of a trader who has only one. A number is always an id.
 *
 * @param number the id, where no name was given.
 * @param trader null where an id was given.
 */
public record AccountArgument(long number, String trader)
{
    /** For a command's help. */
    public static final String HELP = "The account's id, or the name of a trader who has only one account.";
    /** Stands for an option that was left out. Its id is 0. */
    public static final AccountArgument NONE = new AccountArgument(0, null);

    private static final int IDS_SHOWN = 10;

    /** @throws IllegalArgumentException where the text can be neither an id nor a name. */
    public static AccountArgument parse(final String text)
    {
        if (text.matches("[+-]?\\d+"))
        {
            if (new BigInteger(text).bitLength() >= Long.SIZE)
            {
                throw new IllegalArgumentException("'" + text + "' is too large for an account's id");
            }
            return new AccountArgument(Long.parseLong(text), null);
        }
        if (!text.matches("[A-Za-z0-9._-]{1,32}"))
        {
            throw new IllegalArgumentException("'" + text + "' is neither an account's id nor a trader's name");
        }
        return new AccountArgument(0, text);
    }

    public boolean isGiven()
    {
        return !equals(NONE);
    }

    /** The id, for a command that has not logged on yet. To look a name up, it logs on as an operator. */
    public long id(final VenueOptions venue, final Output output) throws IOException, InterruptedException
    {
        if (trader == null)
        {
            return number;
        }
        try (GavelClient client = venue.connectOperator(output))
        {
            return id(client);
        }
    }

    /**
     * The id. The venue is asked only for a name.
     *
     * @throws CommandFailure with status 2 where the name does not lead to exactly one account.
     */
    public long id(final GavelClient client) throws InterruptedException
    {
        if (trader == null)
        {
            return number;
        }
        final DirectoryPage<AccountSummary> accounts = accounts(client);
        if (accounts.rows().isEmpty())
        {
            throw wrong(trader + " has no account: an operator opens one by ./gavel account add --for " + trader);
        }
        if (accounts.rows().size() > 1)
        {
            final String ids = accounts.rows().stream().limit(IDS_SHOWN).map(each -> Long.toString(each.accountId()))
                .collect(Collectors.joining(", "));
            final boolean hasMore = accounts.hasMore() || accounts.rows().size() > IDS_SHOWN;
            throw wrong(trader + " has several accounts (" + ids + (hasMore ? " and more" : "") +
                "): give the id of the one that you mean");
        }
        return accounts.rows().get(0).accountId();
    }

    private DirectoryPage<AccountSummary> accounts(final GavelClient client) throws InterruptedException
    {
        final String caller = VenueOptions.await(client.self()).name();
        if (caller.equals(trader))
        {
            return VenueOptions.await(client.directory().accountsOf(client.participantId(), 0));
        }
        try
        {
            final Participant owner = VenueOptions.await(client.directory().participant(trader))
                .orElseThrow(() -> wrong("there is no trader " + trader + ": " +
                Participants.nearest(client, trader).map(meant -> "did you mean " + meant + "? ").orElse("") +
                "./gavel participant list shows the names"));
            return VenueOptions.await(client.directory().accountsOf(owner.participantId(), 0));
        }
        catch (final QueryRejectedException e)
        {
            throw new CommandFailure("this command runs as " + caller + ", who may not look up the accounts of " +
                trader + ": give the account's id, or run it as another participant by --participant",
                Errors.WRONG_ARGUMENT, e);
        }
    }

    private static CommandFailure wrong(final String message)
    {
        return new CommandFailure(message, Errors.WRONG_ARGUMENT, null);
    }

    /** What follows the word "account" in a sentence: "5", or "of carol". */
    @Override
    public String toString()
    {
        return trader == null ? Long.toString(number) : "of " + trader;
    }
}
