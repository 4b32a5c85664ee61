package io.gavel.trading.fix;

import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Kind;
import io.gavel.venue.OrderParties.Party;
import io.gavel.venue.OrderParties.Term;
import quickfix.field.NoPartyIDs;
import quickfix.field.OrderRestrictions;
import quickfix.field.PartyID;
import quickfix.field.PartyIDSource;
import quickfix.field.PartyRole;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.trading.fix.SessionDefinition.expect;

/**
 * The fields that say whose an order is. Some <em>demand</em> to be recorded, such as a party with the source P: the
 * request is refused where they can't be. Engines send the others to any venue. Of those the venue takes a capacity or
 * a mark that fits, but never a party: its id may be a name, an account's number or a national id.
 */
final class PartyFields
{
    static final int ORIGINATION = 1724;
    /** The types of the group {@link #ATTRIBUTES} in one field, for engines that can't send that group. */
    static final int ATTRIBUTE_TYPES = 8015;

    private static final int ATTRIBUTES = 2593;
    private static final int ATTRIBUTE_TYPE = 2594;
    private static final int ATTRIBUTE_VALUE = 2595;
    private static final String ALGORITHMIC_ORDER = "4";
    private static final Map<String, Party> CLIENT_BY_ATTRIBUTE = Map.of("0", Party.AGGR, "1", Party.PNAL);
    private static final String SHORT_CODE = "P";
    private static final String PROPRIETARY = "D";
    private static final int LISTED_MAX = 16;
    private static final Role DECISION_MAKER =
        new Role("122", UserTags.DECISION_MAKER_CODE, OrderParties::decisionMaker, OrderParties::withDecisionMaker);
    private static final List<Role> ROLES = List.of(
        new Role("3", UserTags.CLIENT_CODE, OrderParties::client, OrderParties::withClient), DECISION_MAKER,
        new Role("12", UserTags.EXECUTOR_CODE, OrderParties::executor, OrderParties::withExecutor));

    private final List<String> notRecorded = new ArrayList<>();
    private final boolean takesOffers;
    private OrderParties parties = OrderParties.NONE;
    private String fault;
    private boolean hasDemands;

    private record Role(String number, int userTag, Function<OrderParties, Party> getter,
        BiFunction<OrderParties, Party, OrderParties> setter)
    {
        OrderParties add(final OrderParties to, final Party party)
        {
            final Party before = getter.apply(to);
            expect(before == null || before.equals(party) || party.equals(new Party(before.code(), Kind.UNSPECIFIED)),
                "the order has another party in this role");
            return before == null ? setter.apply(to, party) : to;
        }
    }

    /** Reads an order or a replace. A venue that does not know parties yet takes no offers. */
    PartyFields(final Fields message, final boolean takesOffers)
    {
        this.takesOffers = takesOffers;
        if (Mapping.SHORT_SALE.find(message) != null)
        {
            parties = parties.withShortSale(Mapping.SHORT_SALE.find(message));
        }
        for (final Role role : ROLES)
        {
            message.find(role.userTag)
                .ifPresent(code -> demand("tag " + role.userTag, to -> role.add(to, Party.parse(code))));
        }
        for (final Fields entry : message.entries(NoPartyIDs.FIELD))
        {
            readParty(entry);
        }
        readCapacity(message, Mapping.CAPACITY);
        readCapacity(message, Mapping.RULE_80A);
        readAttributes(message);
        readRestrictions(message);
        message.find(ORIGINATION).ifPresent(value -> notRecorded.add(ORIGINATION + ":" + value));
    }

    /** Those that could be read. */
    OrderParties parties()
    {
        return parties;
    }

    /** The same, unless an IllegalArgumentException says why the request is refused. */
    OrderParties checked()
    {
        expect(fault == null, fault);
        return parties;
    }

    /** Lists what was passed over. An engine that uses only the standard's fields gets no such tag unasked. */
    void tellNotRecorded(final Outgoing answer, final boolean isAsked)
    {
        if ((isAsked || hasDemands) && !notRecorded.isEmpty())
        {
            answer.set(UserTags.NOT_RECORDED,
                notRecorded.stream().distinct().limit(LISTED_MAX).collect(Collectors.joining(" ")));
        }
    }

    private void readParty(final Fields entry)
    {
        final String number = text(entry, PartyRole.FIELD);
        final String id = text(entry, PartyID.FIELD);
        final Role role = ROLES.stream().filter(each -> each.number.equals(number)).findAny().orElse(null);
        if (role != null && SHORT_CODE.equals(text(entry, PartyIDSource.FIELD)))
        {
            final Kind kind = Mapping.PARTY_KIND.find(entry);
            demand("PartyRole (452) " + number,
                to -> role.add(to, kind == null ? Party.parse(id) : new Party(Party.parse(id).code(), kind)));
            if (kind == null && entry.has(Mapping.PARTY_KIND.tag))
            {
                notRecorded.add(Mapping.PARTY_KIND.tag + ":" + text(entry, Mapping.PARTY_KIND.tag));
            }
        }
        else
        {
            notRecorded.add(PartyRole.FIELD + ":" + number);
        }
    }

    private void readCapacity(final Fields message, final Mapping<Capacity> field)
    {
        if (message.has(field.tag))
        {
            final Capacity capacity = field.find(message);
            final boolean fits = capacity != null && (parties.capacity() == null || parties.capacity() == capacity);
            offer(field.tag + ":" + text(message, field.tag), fits, parties.withCapacity(capacity));
        }
    }

    private void readAttributes(final Fields message)
    {
        message.find(UserTags.ALGORITHMIC)
            .ifPresent(flag -> demand("tag " + UserTags.ALGORITHMIC, to -> marked(to, flag)));
        for (final Fields entry : message.entries(ATTRIBUTES))
        {
            if (ALGORITHMIC_ORDER.equals(text(entry, ATTRIBUTE_TYPE)))
            {
                demand("OrderAttributeValue (2595)", to -> marked(to, text(entry, ATTRIBUTE_VALUE)));
            }
            else if ("Y".equals(text(entry, ATTRIBUTE_VALUE)))
            {
                offerAttribute(ATTRIBUTE_TYPE, text(entry, ATTRIBUTE_TYPE));
            }
            else
            {
                notRecorded.add(ATTRIBUTE_TYPE + ":" + text(entry, ATTRIBUTE_TYPE));
            }
        }
        message.find(ATTRIBUTE_TYPES).ifPresent(
            types -> Stream.of(types.strip().split(" +")).forEach(type -> offerAttribute(ATTRIBUTE_TYPES, type)));
    }

    /** A client that the order names by its short code goes before one that an attribute stands for. */
    private void offerAttribute(final int tag, final String type)
    {
        final String name = tag + ":" + type;
        final Party client = CLIENT_BY_ATTRIBUTE.get(type);
        if (client != null)
        {
            offer(name, parties.client() == null || client.equals(parties.client()), parties.withClient(client));
        }
        else
        {
            offer(name, ALGORITHMIC_ORDER.equals(type) && mayMark(parties, true), parties.withAlgorithmic(true));
        }
    }

    private void readRestrictions(final Fields message)
    {
        if (message.has(OrderRestrictions.FIELD))
        {
            for (final String value : text(message, OrderRestrictions.FIELD).split(" "))
            {
                final boolean isMarked = "E".equals(value);
                final boolean fits = (isMarked || "D".equals(value)) && mayMark(parties, isMarked);
                offer(OrderRestrictions.FIELD + ":" + value, fits, parties.withAlgorithmic(isMarked));
            }
        }
    }

    private static OrderParties marked(final OrderParties to, final String flag)
    {
        expect("Y".equals(flag) || "N".equals(flag), "expected Y or N");
        expect(mayMark(to, "Y".equals(flag)), "another field says the opposite");
        return to.withAlgorithmic("Y".equals(flag));
    }

    private static boolean mayMark(final OrderParties to, final boolean isAlgorithmic)
    {
        return !to.has(Term.ALGORITHMIC) || to.isAlgorithmic() == isAlgorithmic;
    }

    private void demand(final String name, final UnaryOperator<OrderParties> change)
    {
        hasDemands = true;
        try
        {
            parties = change.apply(parties);
        }
        catch (final IllegalArgumentException e)
        {
            fault = name + ": " + e.getMessage();
        }
    }

    private void offer(final String name, final boolean fits, final OrderParties changed)
    {
        if (takesOffers && fits)
        {
            parties = changed;
        }
        else
        {
            notRecorded.add(name);
        }
    }

    /**
     * Adds an order's parties to its report.
     *
     * @param isMifid whether the reader knows the source P, the role 122 and the tags 2376 and 2593. The standard's
     *                dictionaries of these versions don't.
     */
    static void write(
        final OrderParties parties, final Outgoing report, final FixVersion version, final boolean isMifid)
    {
        if (parties.isEmpty())
        {
            return;
        }
        Mapping.SHORT_SALE.write(report, parties.shortSale(), version);
        (version == FixVersion.FIX42 ? Mapping.RULE_80A : Mapping.CAPACITY).write(report, parties.capacity(), version);
        for (final Role role : ROLES)
        {
            final Party party = role.getter.apply(parties);
            final boolean isInDictionary = isMifid || version != FixVersion.FIX42 && role != DECISION_MAKER;
            if (party != null && isInDictionary)
            {
                report.addEntry(NoPartyIDs.FIELD, entry(role, party, version, isMifid));
            }
        }
        if (parties.has(Term.ALGORITHMIC))
        {
            if (version == FixVersion.FIX50SP2)
            {
                report.set(OrderRestrictions.FIELD, parties.isAlgorithmic() ? "E" : "D");
            }
            if (isMifid)
            {
                final FieldWriter attribute = new FieldWriter();
                attribute.set(ATTRIBUTE_TYPE, ALGORITHMIC_ORDER);
                attribute.set(ATTRIBUTE_VALUE, parties.isAlgorithmic());
                report.addEntry(ATTRIBUTES, attribute);
            }
        }
    }

    static void writeVenueTags(final OrderParties parties, final Outgoing report)
    {
        for (final Role role : ROLES)
        {
            final Party party = role.getter.apply(parties);
            if (party != null)
            {
                report.set(role.userTag, party.toString());
            }
        }
        if (parties.has(Term.ALGORITHMIC))
        {
            report.set(UserTags.ALGORITHMIC, parties.isAlgorithmic());
        }
    }

    private static FieldWriter entry(
        final Role role, final Party party, final FixVersion version, final boolean isMifid)
    {
        final FieldWriter entry = new FieldWriter();
        final boolean isWord = !isMifid && party.code() <= Party.NORE.code();
        entry.set(PartyID.FIELD, isWord ? party.toString() : Long.toString(party.code()));
        entry.set(PartyIDSource.FIELD, isMifid ? SHORT_CODE : PROPRIETARY);
        entry.set(PartyRole.FIELD, role.number);
        Mapping.PARTY_KIND.write(entry, isMifid ? party.kind() : null, version);
        return entry;
    }

    private static String text(final Fields fields, final int tag)
    {
        return fields.text(tag, "");
    }
}
