package io.gavel.engine.admin;

import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Terms;
import io.gavel.engine.shard.Filling;
import io.gavel.schema.ParticipantTermsSetEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SetLeiDecoder;
import io.gavel.schema.SetRequiredTermsDecoder;
import io.gavel.venue.Feature;
import io.gavel.venue.Lei;

import java.util.function.UnaryOperator;

import static io.gavel.schema.RejectReason.*;

/** The commands on a participant's {@link Terms}. Each emits AdminReport and ParticipantTermsSet. */
record TermsCommands(CommandContext context)
{
    void onSetLei(final SetLeiDecoder command)
    {
        final String lei = command.lei();
        // A copy may bring an LEI that older rules have accepted.
        final boolean isStrict = context.venue.behaviour().has(Feature.STRICT_LEIS) && !context.isCopy();
        final boolean isValid = isStrict ? Lei.isValid(lei) : Lei.hasRightRemainder(lei);
        set(command.participantId(), lei.isEmpty() || isValid ? NONE : INVALID_LEI,
            (terms) -> new Terms(lei, terms.required()));
    }

    void onRequire(final SetRequiredTermsDecoder command)
    {
        final short required = command.requiredTerms();
        set(command.participantId(), 0 == (required & ~Terms.REQUIRABLE) ? NONE : INVALID_PARTIES,
            (terms) -> new Terms(terms.lei(), required));
    }

    // Required terms are a restriction, which a full venue takes too. No participant has more than one such row.
    private boolean hasRoomFor(final Terms before, final Terms terms)
    {
        final boolean grows = before.isEmpty() && !terms.isEmpty();
        final boolean restricts =
            0 != terms.required() && context.venue.behaviour().has(Feature.DEBTS_AND_CHECKS_WHEN_FULL);

        return !grows || restricts || context.hasRoomFor(Table.REFERENCE_DATA, Table.PARTICIPANT_TERMS_BYTES);
    }

    private void set(final int id, final RejectReason ofValue, final UnaryOperator<Terms> change)
    {
        final Participant participant = context.venue.participants().get(id);
        final Terms before = null == participant ? Terms.NONE : participant.terms();
        final Terms terms = change.apply(before);
        RejectReason reason = null == participant ? UNKNOWN_PARTICIPANT : ofValue;
        if (NONE == reason && !hasRoomFor(before, terms))
        {
            reason = TOO_MANY;
        }
        if (context.answer(0, reason))
        {
            new Filling(context.venue).beforeAccess(id);
            participant.terms(terms);
            context.events.begin(new ParticipantTermsSetEncoder()).participantId(id).lei(terms.lei())
                .requiredTerms(terms.required());
        }
    }
}
