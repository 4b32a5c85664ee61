package io.gavel.client.query;

import io.gavel.client.AccountSummary;
import io.gavel.client.DirectoryPage;
import io.gavel.client.FeeRates;
import io.gavel.client.Participant;
import io.gavel.client.ParticipantTerms;
import io.gavel.schema.AccountListQueryEncoder;
import io.gavel.schema.AccountListReplyDecoder;
import io.gavel.schema.DirectoryQueryEncoder;
import io.gavel.schema.FeeTableQueryEncoder;
import io.gavel.schema.FeeTableReplyDecoder;
import io.gavel.schema.ParticipantQueryEncoder;
import io.gavel.schema.ParticipantReplyDecoder;
import io.gavel.schema.Selection;
import io.gavel.schema.SelfQueryEncoder;
import io.gavel.schema.SelfReplyDecoder;
import io.gavel.venue.OrderParties;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import static io.gavel.client.transport.Message.message;

/** Queries for single pages of participants, accounts and fee rates. */
public final class DirectoryQueries
{
    private DirectoryQueries()
    {
    }

    public static Query<?, ?, DirectoryPage<Participant>> participants(final long after)
    {
        return participants(
            (id, none) -> message(new ParticipantQueryEncoder()).correlationId(id).afterParticipantId(cursor(after)));
    }

    public static Query<?, ?, DirectoryPage<Participant>> participants(
        final Selection selection, final String name, final long after)
    {
        return participants((id, none) -> question(id, selection, after).name(name));
    }

    public static Query<?, ?, DirectoryPage<AccountSummary>> accounts(final long after)
    {
        return accounts(
            (id, none) -> message(new AccountListQueryEncoder()).correlationId(id).afterAccountId(Math.max(0, after)));
    }

    public static Query<?, ?, DirectoryPage<AccountSummary>> accounts(
        final Selection selection, final int ownerId, final long after)
    {
        return accounts((id, none) -> question(id, selection, after).ownerId(ownerId));
    }

    /** Of those who have any. */
    public static Query<?, ?, DirectoryPage<ParticipantTerms>> terms(final long after)
    {
        return terms((id, none) -> question(id, Selection.MEMBERS, after).withTerms((short)1));
    }

    public static Query<?, ?, DirectoryPage<ParticipantTerms>> termsOfAll(final long after)
    {
        return terms(
            (id, none) -> message(new ParticipantQueryEncoder()).correlationId(id).afterParticipantId(cursor(after)));
    }

    public static Query<?, ?, ParticipantTerms> ownTerms()
    {
        return Queries.single("the query for one's own terms",
            (id, none) -> message(new SelfQueryEncoder()).correlationId(id), new SelfReplyDecoder(),
            (reply) -> terms(reply.participantId(), reply.name(), reply.lei(), reply.requiredTerms()));
    }

    private static Query<?, ?, DirectoryPage<ParticipantTerms>> terms(final Query.Question question)
    {
        return Queries.single("the query for the participants' terms", question, new ParticipantReplyDecoder(),
            (reply) ->
            {
                final List<ParticipantTerms> rows = new ArrayList<>();
                reply.participants()
                    .forEach((row) -> rows.add(terms(row.participantId(), row.name(), row.lei(), row.requiredTerms())));
                return new DirectoryPage<>(List.copyOf(rows), reply.nextParticipantId());
            });
    }

    private static ParticipantTerms terms(final int id, final String name, final String lei, final short required)
    {
        return new ParticipantTerms(id, name, lei,
            OrderParties.Term.setOf(required == SelfReplyDecoder.requiredTermsNullValue() ? 0 : required));
    }

    public static Query<?, ?, DirectoryPage<FeeRates>> feeRates(final long from)
    {
        return fees(Math.max(0, cursor(from)), (reply) -> new DirectoryPage<>(
            Queries.rowsOf(reply), reply.nextRow() == 0 ? DirectoryPage.NO_CURSOR : reply.nextRow()));
    }

    /** Asks for the empty page behind all rates. */
    public static Query<?, ?, Long> feeAccountId()
    {
        return fees(Integer.MAX_VALUE, FeeTableReplyDecoder::feeAccountId);
    }

    private static <T> Query<?, ?, T> fees(final int fromRow, final Function<FeeTableReplyDecoder, T> reading)
    {
        return Queries.single("the query for all fees",
            (id, none) -> message(new FeeTableQueryEncoder()).correlationId(id).fromRow(fromRow),
            new FeeTableReplyDecoder(), reading);
    }

    private static DirectoryQueryEncoder question(final long id, final Selection selection, final long after)
    {
        return message(new DirectoryQueryEncoder()).correlationId(id).selection(selection).afterId(cursor(after));
    }

    private static int cursor(final long after)
    {
        return (int)Math.max(DirectoryPage.NO_CURSOR, Math.min(after, Integer.MAX_VALUE));
    }

    private static Query<?, ?, DirectoryPage<Participant>> participants(final Query.Question question)
    {
        return Queries.single("the query for the participants", question, new ParticipantReplyDecoder(),
            (reply) -> new DirectoryPage<>(Queries.rowsOf(reply), reply.nextParticipantId()));
    }

    private static Query<?, ?, DirectoryPage<AccountSummary>> accounts(final Query.Question question)
    {
        return Queries.single("the query for the accounts", question, new AccountListReplyDecoder(),
            (reply) -> new DirectoryPage<>(
            Queries.rowsOf(reply), reply.nextAccountId() == 0 ? DirectoryPage.NO_CURSOR : reply.nextAccountId()));
    }
}
