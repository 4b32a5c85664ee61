package io.gavel.venue;

import io.gavel.schema.ExecutionReportDecoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Whose an order is, who decided on it, and how it is marked. Begin with {@link #NONE}, and add terms with the
 * {@code with} methods. Null stands for a term that is not given.
 *
 * <p>The components are the two {@link PartyWords}, which is also how to store a value.
 */
public record OrderParties(long first, long second)
{
    /** No term is given. */
    public static final OrderParties NONE = new OrderParties(0, 0);

    /** What an order can say. The order of these constants, and of those of the other enums, is part of the format. */
    public enum Term
    {
        CAPACITY, CLIENT, DECISION_MAKER, EXECUTOR, ALGORITHMIC, SHORT_SALE;

        /** The terms that a venue can require of a member. */
        public static final Set<Term> REQUIRABLE = Collections.unmodifiableSet(EnumSet.range(CAPACITY, EXECUTOR));

        /** Reads a field {@code requiredTerms}. */
        public static Set<Term> setOf(final int bits)
        {
            final Set<Term> terms = EnumSet.allOf(Term.class);
            terms.removeIf((term) -> 0 == (bits >> term.ordinal() & 1));
            return Collections.unmodifiableSet(terms);
        }

        public static int bitsOf(final Set<Term> terms)
        {
            return terms.stream().mapToInt((term) -> 1 << term.ordinal()).sum();
        }
    }

    /** In which capacity the member trades. MiFID calls these AOTC, DEAL and MTCH. */
    public enum Capacity
    {
        AGENCY, PRINCIPAL, RISKLESS_PRINCIPAL
    }

    /** The mark of a sell. {@code LONG} says that it is no short sale, by which a replace takes a mark back. */
    public enum ShortSale
    {
        SHORT, SHORT_EXEMPT, LONG
    }

    /** What a short code stands for. */
    public enum Kind
    {
        UNSPECIFIED, PERSON, ALGORITHM, FIRM
    }

    /**
     * A short code: a number whose meaning only the member knows.
     *
     * @param code 4 to {@link #CODE_MAX}, or that of a constant, whose kind is always {@code UNSPECIFIED}.
     */
    public record Party(long code, Kind kind)
    {
        public static final long CODE_MAX = 0xFFFF_FFFFL;
        private static final List<String> RESERVED = List.of("NONE", "AGGR", "PNAL", "NORE");
        /** There is no client, or no decision maker within the member. */
        public static final Party NONE = new Party(0, Kind.UNSPECIFIED);
        /** As the client: the orders of several clients in one. */
        public static final Party AGGR = new Party(1, Kind.UNSPECIFIED);
        /** As the client: the allocation is pending. */
        public static final Party PNAL = new Party(2, Kind.UNSPECIFIED);
        /** As the executor: somebody outside the member, such as the client. */
        public static final Party NORE = new Party(3, Kind.UNSPECIFIED);

        /** @throws IllegalArgumentException where the code is out of range. */
        public Party
        {
            if (code < 0 || code > CODE_MAX)
            {
                throw new IllegalArgumentException("short code " + code + ": expected 0 to " + CODE_MAX);
            }
            kind = code < RESERVED.size() ? Kind.UNSPECIFIED : Objects.requireNonNull(kind, "kind");
        }

        /**
         * Reads what {@link #toString()} writes, in whatever case.
         *
         * @throws IllegalArgumentException for any other text. The message leaves it out, as it may be a name.
         */
        public static Party parse(final String text)
        {
            final String upper = text.toUpperCase(Locale.ROOT);
            if (RESERVED.contains(upper))
            {
                return new Party(RESERVED.indexOf(upper), Kind.UNSPECIFIED);
            }
            if (!upper.matches("((PERSON|ALGORITHM|FIRM):)?[0-9]{1,18}"))
            {
                throw new IllegalArgumentException(
                    "expected a short code such as 17 or person:17, or one of " + RESERVED + " that fits the term");
            }
            final int colon = upper.indexOf(':');
            return new Party(Long.parseLong(upper.substring(colon + 1)),
                colon < 0 ? Kind.UNSPECIFIED : Kind.valueOf(upper.substring(0, colon)));
        }

        /** Such as {@code AGGR}, {@code 17} or {@code person:17}. */
        @Override
        public String toString()
        {
            return code < RESERVED.size() ? RESERVED.get((int)code) :
                (Kind.UNSPECIFIED == kind ? "" : kind.name().toLowerCase(Locale.ROOT) + ":") + code;
        }
    }

    /** Those of a report's order. Use this, and not the decoder's fields: most reports end before them. */
    public static OrderParties of(final ExecutionReportDecoder report)
    {
        return of(report, NONE);
    }

    /** The same, but it gives a known value where that is equal, and then allocates nothing. */
    public static OrderParties of(final ExecutionReportDecoder report, final OrderParties known)
    {
        final int limit = report.limit();
        final int fieldsEnd = report.sbeRewind().limit();
        report.limit(limit);
        final int at = report.offset() + ExecutionReportDecoder.clientCodeEncodingOffset();
        if (fieldsEnd < at + PartyWords.LENGTH)
        {
            return NONE;
        }
        final long first = report.buffer().getLong(at, LITTLE_ENDIAN);
        final long second = report.buffer().getLong(at + Long.BYTES, LITTLE_ENDIAN);
        return first == known.first && second == known.second ? known : new OrderParties(first, second);
    }

    /** Reads a message's four fields from {@code clientCode} on. */
    public static OrderParties read(final DirectBuffer buffer, final int at)
    {
        final long second = buffer.getLong(at + Long.BYTES, LITTLE_ENDIAN);
        return 0 == second ? NONE : new OrderParties(buffer.getLong(at, LITTLE_ENDIAN), second);
    }

    /** Writes a message's four fields from {@code clientCode} on. */
    public void write(final MutableDirectBuffer buffer, final int at)
    {
        buffer.putLong(at, first, LITTLE_ENDIAN);
        buffer.putLong(at + Long.BYTES, second, LITTLE_ENDIAN);
    }

    public boolean isEmpty()
    {
        return 0 == (first | second);
    }

    public boolean has(final Term term)
    {
        return 0 != PartyWords.mark(second, term);
    }

    public Capacity capacity()
    {
        return value(Term.CAPACITY, Capacity.values());
    }

    public Party client()
    {
        return party(Term.CLIENT);
    }

    /** Who within the member made the investment decision. */
    public Party decisionMaker()
    {
        return party(Term.DECISION_MAKER);
    }

    /** Who within the member decided how to execute it. */
    public Party executor()
    {
        return party(Term.EXECUTOR);
    }

    /** Whether it is marked as the order of an algorithm. */
    public boolean isAlgorithmic()
    {
        return PartyWords.YES == PartyWords.mark(second, Term.ALGORITHMIC);
    }

    public ShortSale shortSale()
    {
        return value(Term.SHORT_SALE, ShortSale.values());
    }

    public OrderParties withCapacity(final Capacity capacity)
    {
        return with(Term.CAPACITY, markOf(capacity), 0);
    }

    /** @throws IllegalArgumentException for an algorithm, and for NORE. */
    public OrderParties withClient(final Party party)
    {
        return with(Term.CLIENT, party, "client %s: expected a person or a firm from 4 on, NONE, AGGR or PNAL");
    }

    /** @throws IllegalArgumentException for a firm, and for a reserved code but NONE. */
    public OrderParties withDecisionMaker(final Party party)
    {
        return with(
            Term.DECISION_MAKER, party, "decision maker %s: expected a person or an algorithm from 4 on, or NONE");
    }

    /** @throws IllegalArgumentException for a firm, and for a reserved code but NORE. */
    public OrderParties withExecutor(final Party party)
    {
        return with(Term.EXECUTOR, party, "executor %s: expected a person or an algorithm from 4 on, or NORE");
    }

    /** False is a statement too, by which a replace takes the mark back. */
    public OrderParties withAlgorithmic(final boolean isAlgorithmic)
    {
        return with(Term.ALGORITHMIC, isAlgorithmic ? PartyWords.YES : PartyWords.NO, 0);
    }

    /** Only for a sell. */
    public OrderParties withShortSale(final ShortSale mark)
    {
        return with(Term.SHORT_SALE, markOf(mark), 0);
    }

    private OrderParties with(final Term term, final Party party, final String refusal)
    {
        if (null != party && !PartyWords.isValid(term, markOf(party.kind), party.code))
        {
            throw new IllegalArgumentException(
                refusal.formatted(party.code < Party.RESERVED.size() ? party.code + " (" + party + ")" : party));
        }
        return null == party ? with(term, 0, 0) : with(term, markOf(party.kind), party.code);
    }

    private OrderParties with(final Term term, final int mark, final long code)
    {
        return new OrderParties(PartyWords.first(first, term, code), PartyWords.second(second, term, mark, code));
    }

    private Party party(final Term term)
    {
        final Kind kind = value(term, Kind.values());
        return null == kind ? null : new Party(PartyWords.code(first, second, term), kind);
    }

    // Null also for a value of a newer venue.
    private <E> E value(final Term term, final E[] values)
    {
        final int mark = PartyWords.mark(second, term);
        return 0 == mark || mark > values.length ? null : values[mark - 1];
    }

    static int markOf(final Enum<?> value)
    {
        return null == value ? 0 : value.ordinal() + 1;
    }

    /** The given terms, under their names in JSON. {@code algorithmic} is a Boolean, and the others are Strings. */
    public Map<String, Object> fields()
    {
        final String[] names = {"capacity", "client", "decisionMaker", "executor", "algorithmic", "shortSale"};
        final Object[] values = {capacity(), client(), decisionMaker(), executor(), isAlgorithmic(), shortSale()};
        final Map<String, Object> fields = new LinkedHashMap<>();
        for (final Term term : Term.setOf(PartyWords.givenTerms(second)))
        {
            final Object value = values[term.ordinal()];
            fields.put(names[term.ordinal()], value instanceof Boolean ? value : Objects.toString(value, "UNKNOWN"));
        }
        return fields;
    }

    /** The given terms, such as {@code capacity=AGENCY client=firm:17}. */
    @Override
    public String toString()
    {
        final Object[] values = {capacity(), client(), decisionMaker(), executor(), isAlgorithmic(), shortSale()};
        final StringJoiner text = new StringJoiner(" ");
        for (final Term term : Term.setOf(PartyWords.givenTerms(second)))
        {
            text.add(term.name().toLowerCase(Locale.ROOT) + "=" + values[term.ordinal()]);
        }
        return text.toString();
    }
}
