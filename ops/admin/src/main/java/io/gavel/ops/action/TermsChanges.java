package io.gavel.ops.action;

import io.gavel.client.GavelClient;
import io.gavel.client.ParticipantTerms;
import io.gavel.ops.action.Change.Outcome;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.venue.Lei;
import io.gavel.venue.OrderParties.Term;
import tools.jackson.databind.node.ObjectNode;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What changes a participant's LEI, and the terms that its orders must have. */
public final class TermsChanges
{
    /** What people write for no LEI, and for no terms. */
    public static final String NONE = "none";
    public static final String LEI_FORM = "20 letters or digits with the right check digits, or " + NONE;
    public static final String TERMS_FORM = "any of capacity, client, decision-maker and executor, or " + NONE;

    private TermsChanges()
    {
    }

    public static Change lei(final Party who, final String text)
    {
        final String lei = parseLei(text);
        final String what = lei.isEmpty() ? "no LEI" : "the LEI " + lei;
        return new Change(who.name() + " will have " + what + ".", List.of(), actor ->
        {
            final int id = (int)who.lookup().id(actor.client());
            actor.send(operator -> operator.setLei(id, lei));
            return new Outcome(document(of(actor.client(), id).orElseThrow()), who.name() + " has " + what);
        });
    }

    public static Change require(final Party who, final String text)
    {
        final Set<Term> terms = parseTerms(text);
        return new Change("The required terms of " + who.name() + " will be: " + words(terms) + ".",
            List.of("A new order that lacks one is rejected. Open orders stay."), actor ->
        {
            final int id = (int)who.lookup().id(actor.client());
            actor.send(operator -> operator.requireTerms(id, terms));
            return new Outcome(document(of(actor.client(), id).orElseThrow()),
                "the required terms of " + who.name() + " are: " + words(terms));
        });
    }

    /** Empty where the venue has no such participant. */
    public static Optional<ParticipantTerms> of(final GavelClient client, final int participantId)
    {
        return VenueOptions.join(client.directory().termsOf(participantId));
    }

    /** Reads {@link #LEI_FORM}, in whatever case and with spaces. None is empty. */
    public static String parseLei(final String text)
    {
        final String lei = text.replaceAll("\\h", "").toUpperCase(Locale.ROOT);
        if (!NONE.equalsIgnoreCase(lei) && !Lei.isValid(lei))
        {
            throw new IllegalArgumentException("LEI '" + text + "': expected " + LEI_FORM);
        }
        return NONE.equalsIgnoreCase(lei) ? "" : lei;
    }

    /** Reads {@link #TERMS_FORM}, in whatever case, with commas or spaces between them. */
    public static Set<Term> parseTerms(final String text)
    {
        final String names = text.strip().toUpperCase(Locale.ROOT).replaceAll("DECISION[- ]?MAKER", "DECISION_MAKER");
        final Set<Term> terms = EnumSet.noneOf(Term.class);
        for (final String name : NONE.equalsIgnoreCase(names) ? new String[0] : names.split("[\\h,;]+", -1))
        {
            terms.add(Term.REQUIRABLE.stream().filter(term -> term.name().equals(name)).findAny()
                .orElseThrow(() -> new IllegalArgumentException("terms '" + text + "': expected " + TERMS_FORM)));
        }
        return terms;
    }

    /** As {@code capacity decision-maker}. */
    public static String words(final Set<Term> terms)
    {
        return terms.isEmpty() ? NONE :
            terms.stream().map(Term::name).collect(Collectors.joining(" ")).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static ObjectNode document(final ParticipantTerms terms)
    {
        return Output.object().put("participantId", terms.participantId()).put("name", terms.name())
            .put("lei", terms.lei().isEmpty() ? null : terms.lei())
            .set("requiredTerms", Output.JSON.valueToTree(terms.requiredTerms()));
    }
}
