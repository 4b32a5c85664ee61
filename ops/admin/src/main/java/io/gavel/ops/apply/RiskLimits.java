package io.gavel.ops.apply;

import io.gavel.client.AccountSummary;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.RiskLimit;
import io.gavel.client.WorthLimit;
import io.gavel.client.WorthUse;
import io.gavel.ops.action.LimitUnits;
import io.gavel.ops.action.RiskChanges;
import io.gavel.ops.action.WorthLimits;
import io.gavel.ops.apply.Step.Id;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.Pages;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;
import io.gavel.schema.LimitType;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;
import io.gavel.venue.Asset;
import io.gavel.venue.Feature;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.engine.risk.WorthLimits.PER_OWNER_MAX;
import static io.gavel.ops.apply.LimitValue.NONE;

/** The limits of participants and accounts. */
record RiskLimits(GavelClient client, Assets assets, Instruments instruments, People people, Accounts accounts)
    implements Part
{
    private static final int RATE_MAX = 1_000_000;
    private static final List<Enum<?>> TYPES = Stream.<Enum<?>>concat(Stream.of(LimitType.values()),
        Stream.of(WorthType.values())).filter(type -> !"NULL_VAL".equals(type.name())).toList();

    private record Owner(Scope scope, String name, Id id)
    {
        String title(final Enum<?> type, final String symbol)
        {
            return type + (scope == Scope.ACCOUNT ? " of account " : " of participant ") + name +
                (symbol == null ? "" : " for " + symbol);
        }

        String title(final LimitType type, final String symbol, final String asset)
        {
            return title(type, symbol) + (asset == null ? "" : " in " + asset);
        }
    }

    /** The limits that may not do what the file's author thinks. */
    private static final class Warnings
    {
        // Of all instruments.
        private final LimitUnits units;
        private final List<String> mayBlock = new ArrayList<>();
        private final List<String> idle = new ArrayList<>();
        // The assets of each owner's notionals for each instrument, by their title without an asset.
        private final Map<String, Set<String>> currencies = new LinkedHashMap<>();

        Warnings(final LimitUnits units)
        {
            this.units = units;
        }

        /** Follows a notional for each instrument as the plan will leave it. The asset is null for all. */
        void onNotional(final String title, final String asset, final boolean isSet)
        {
            final Set<String> assets = currencies.computeIfAbsent(title, first -> new HashSet<>());
            if (isSet)
            {
                assets.add(asset);
            }
            else
            {
                assets.removeIf(each -> asset == null || asset.equals(each));
            }
        }

        void addTo(final Plan plan)
        {
            plan.note("who is above one shard's share is blocked on all, so check 'limit use' afterwards", mayBlock);
            plan.note("no instrument is priced in the asset of these, so they limit nothing yet", idle);
            plan.note("orders in a currency for which a limit has no amount are refused", currencies.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .flatMap(each -> units.without(each.getValue()).stream().map(asset -> each.getKey() + " in " + asset))
                .toList());
        }
    }

    @Override
    public void plan(final Plan plan) throws InterruptedException
    {
        final Map<Entry, Owner> owners = new LinkedHashMap<>();
        plan.checkEach(Section.LIMITS, entry -> owners.put(entry, owner(entry)));
        final Warnings warnings = new Warnings(LimitUnits.of(instruments.listings()));
        final Map<String, RiskLimit> limits =
            ask(owners.values().stream().filter(owner -> !owner.id.isNew()).distinct().toList(), warnings);
        final Map<Owner, Map<String, BigDecimal>> worths = owners.isEmpty() ? Map.of() : askWorths(owners.values());
        final Map<Owner, Entry> lastWorths = new LinkedHashMap<>();
        for (final Map.Entry<Entry, Owner> each : owners.entrySet())
        {
            plan.check(each.getKey(), entry ->
            {
                if (type(entry) instanceof WorthType type)
                {
                    planWorth(plan, entry, each.getValue(), type, worths.get(each.getValue()), warnings);
                    lastWorths.put(each.getValue(), entry);
                }
                else
                {
                    plan(plan, entry, each.getValue(), limits, warnings);
                }
            });
        }
        warnings.addTo(plan);
        for (final Map.Entry<Owner, Entry> each : lastWorths.entrySet())
        {
            plan.check(each.getValue(), entry -> checkCount(each.getKey(), worths.get(each.getKey()).size()));
        }
        plan.noteOthers(Section.LIMITS, "limit", Stream.concat(limits.keySet().stream(),
            worths.values().stream().flatMap(own -> own.keySet().stream())).toList());
    }

    private static void checkCount(final Owner owner, final int count)
    {
        if (count > PER_OWNER_MAX)
        {
            throw new IllegalArgumentException(owner.name + " would have " + count + " worth limits, and may have " +
                PER_OWNER_MAX + ": take one away by value: " + NONE);
        }
    }

    private static Enum<?> type(final Entry entry)
    {
        return TYPES.stream().filter(type -> type.name().equalsIgnoreCase(entry.text("type"))).findAny()
            .orElseThrow(() -> entry.expected("type", "one of " + TYPES));
    }

    private Stream<WorthLimit> allWorths()
    {
        return VenueOptions.join(client.worthLimits(GavelOperator.NO_PARTICIPANT)).stream().map(WorthUse::limit);
    }

    /** The amounts of each owner's worth limits by their titles. */
    private Map<Owner, Map<String, BigDecimal>> askWorths(final Collection<Owner> owners)
    {
        final Map<Long, List<WorthLimit>> byOwnerId = allWorths().collect(Collectors.groupingBy(WorthLimit::ownerId));
        final Map<Owner, Map<String, BigDecimal>> limits = new LinkedHashMap<>();
        owners.forEach(owner -> limits.put(owner, new LinkedHashMap<>()));
        owners.stream().filter(owner -> !owner.id.isNew()).forEach(owner ->
            byOwnerId.getOrDefault(owner.id.known(), List.of()).stream().filter(limit -> limit.scope() == owner.scope)
            .forEach(limit -> limits.get(owner).put(owner.title(limit.type(), limit.asset()), limit.amount())));
        return limits;
    }

    /** Changes the owner's amounts as the plan will. */
    private void planWorth(final Plan plan, final Entry entry, final Owner owner, final WorthType type,
        final Map<String, BigDecimal> amounts, final Warnings warnings)
    {
        if (entry.text("symbol") != null || entry.text("burst") != null)
        {
            throw entry.mistake(null, type + " is for all instruments of a quote asset, and takes no symbol or burst");
        }
        final LimitValue value = LimitValue.of(entry);
        final String symbol = value.asset() == null ? entry.required("asset") : value.asset();
        final Asset asset = assets.named(entry, "asset", symbol);
        final String title = owner.title(type, asset.symbol());
        plan.once(entry, "limit " + title);
        final BigDecimal amount = value.number();
        WorthLimits.check(asset, amount);
        if (amount != null && !warnings.units.hasQuote(symbol))
        {
            warnings.idle.add(title);
        }
        final BigDecimal now = amount == null ? amounts.remove(title) : amounts.put(title, amount);
        if (now == null ? amount != null : amount == null || amount.compareTo(now) != 0)
        {
            final String sentence = amount == null ? "take " + title + " away" :
                "set " + owner.title(type, null) + " to " + WorthLimits.bound(type, asset.symbol(), amount);
            plan.newLimits += now == null ? 1 : 0;
            plan.add(amount == null ? Stage.CLEARED_LIMITS : Stage.LIMITS, entry, sentence, operator -> operator.risk()
                .setWorthLimit(new WorthLimit(owner.scope, owner.id.get(), type, asset.symbol(), amount)));
            if (amount != null && !owner.id.isNew() && client.isSharded())
            {
                warnings.mayBlock.add(title);
            }
        }
    }

    private Owner owner(final Entry entry)
    {
        final String participant = entry.text("participant");
        if (participant == null == (entry.text("account") == null))
        {
            throw entry.mistake(null, "expected either participant or account");
        }
        return participant == null ?
            new Owner(Scope.ACCOUNT, Accounts.name(entry, "account"), accounts.named(entry, "account")) :
            new Owner(Scope.PARTICIPANT, participant, people.named(entry, "participant", participant));
    }

    /** The limits of these owners by their titles, without those of delisted instruments. */
    private Map<String, RiskLimit> ask(final List<Owner> owners, final Warnings warnings) throws InterruptedException
    {
        final List<List<RiskLimit>> answers =
            Part.askEach(owners, owner -> client.limits(owner.scope, owner.id.known()));
        final Map<String, RiskLimit> limits = new LinkedHashMap<>();
        for (int i = 0; i < owners.size(); i++)
        {
            for (final RiskLimit limit : answers.get(i))
            {
                if (limit.symbol() == null || instruments.listing(limit.symbol()) != null)
                {
                    limits.put(owners.get(i).title(limit.type(), limit.symbol(), limit.asset()), limit);
                }
                if (limit.asset() != null)
                {
                    warnings.onNotional(owners.get(i).title(limit.type(), null), limit.asset(), true);
                }
            }
        }
        return limits;
    }

    private void plan(final Plan plan, final Entry entry, final Owner owner, final Map<String, RiskLimit> limits,
        final Warnings warnings)
    {
        final LimitType type = (LimitType)type(entry);
        final boolean isImplied = type == LimitType.RESTRICTED && entry.text("value") == null;
        final LimitValue given = isImplied ? new LimitValue(BigDecimal.ONE, entry.text("asset")) : LimitValue.of(entry);
        if (given.asset() != null && !RiskChanges.isNotional(type))
        {
            throw entry.mistake("asset", "only the NOTIONAL and WORTH limits have an asset");
        }
        final String symbol = entry.text("symbol");
        if (symbol != null && (type == LimitType.MAX_OPEN_ORDERS || type == LimitType.ORDER_RATE))
        {
            throw entry.mistake("symbol", type + " is for all instruments together, and takes no symbol");
        }
        if (symbol != null && instruments.listing(symbol) == null)
        {
            throw entry.mistake("symbol", symbol + " is not listed: add it to instruments, or remove this limit");
        }
        if (symbol == null && RiskChanges.isNotional(type))
        {
            planNotional(plan, entry, owner, given, limits, warnings);
            return;
        }
        final String title = owner.title(type, symbol);
        plan.once(entry, "limit " + title);
        final RiskLimit now = limits.get(title);
        final Listing listing = symbol == null ? null : instruments.listing(symbol);
        final long value = value(entry, type, given, listing);
        final LimitUnits units = listing == null ? warnings.units : LimitUnits.of(Stream.of(listing));
        if (type == LimitType.CL_ORD_ID_WINDOW && (owner.scope != Scope.PARTICIPANT || symbol != null || value == 0))
        {
            throw entry.mistake("type", type + " is for a participant, without a symbol, and of 1 id or more");
        }
        final boolean hasBurst = type == LimitType.ORDER_RATE && value != RiskLimit.NONE;
        if (hasBurst && now == null)
        {
            entry.required("burst");
        }
        if (type != LimitType.ORDER_RATE && entry.text("burst") != null)
        {
            throw entry.mistake("burst", "only ORDER_RATE has a burst");
        }
        final int burst = hasBurst ? entry.whole("burst", 1, RATE_MAX, now == null ? 0 : now.burst()) : 0;
        // A change of lot converts the limit, and the file's value is in the new lots.
        if (now == null ? value != RiskLimit.NONE :
            value != now.value() || burst != now.burst() || symbol != null && instruments.isRenewed(symbol))
        {
            final String sentence = value == RiskLimit.NONE ? "take " + title + " away" : "set " + title + " to " +
                units.text(type, value) + (hasBurst ? ", " + burst + " at once" : "");
            plan.newLimits += now == null ? 1 : 0;
            plan.add(Stage.LIMITS, entry, sentence, operator ->
                operator.risk().setLimit(new RiskLimit(owner.scope, owner.id.get(), type, symbol, value, burst)));
        }
    }

    /** A notional for each instrument of one asset. Without an asset, it can only be taken away, in all. */
    private void planNotional(final Plan plan, final Entry entry, final Owner owner, final LimitValue given,
        final Map<String, RiskLimit> limits, final Warnings warnings)
    {
        final LimitType type = (LimitType)type(entry);
        final String asset = given.asset();
        final String ofAll = owner.title(type, null);
        if (asset == null && given.number() != null)
        {
            throw entry.expected("value", "an amount with its currency, such as 50000 USD");
        }
        if (entry.text("burst") != null)
        {
            throw entry.mistake("burst", "only ORDER_RATE has a burst");
        }
        final long value = value(entry, type, given, null);
        final String title = owner.title(type, null, asset);
        plan.once(entry, "limit " + title);
        final RiskLimit now = limits.get(title);
        final boolean isSet = value != RiskLimit.NONE;
        final boolean hasOthers = asset == null && !warnings.currencies.getOrDefault(ofAll, Set.of()).isEmpty();
        final boolean isContradicted = asset != null ? plan.mentions("limit " + ofAll) :
            hasOthers && warnings.currencies.get(ofAll).stream()
            .anyMatch(each -> plan.mentions("limit " + owner.title(type, null, each)));
        if (isContradicted)
        {
            throw entry.mistake(null, "the file takes " + ofAll + " away in all currencies, and also names one");
        }
        warnings.onNotional(ofAll, asset, isSet);
        if (hasOthers || value != (now == null ? RiskLimit.NONE : now.value()))
        {
            if (asset != null)
            {
                plan.require(Feature.LIMIT_CURRENCIES, entry, "a notional for each instrument");
            }
            final String sentence = !isSet ? "take " + title + " away" : "set " + ofAll + " to " +
                new LimitUnits(List.of(assets.named(entry, "asset", asset))).text(type, value);
            plan.newLimits += isSet && now == null ? 1 : 0;
            plan.add(Stage.LIMITS, entry, sentence, operator ->
                operator.risk().setLimit(RiskLimit.of(owner.scope, owner.id.get(), type, value).in(asset)));
        }
        if (isSet)
        {
            // The venue drops one that names no asset, so it does not stay.
            limits.remove(ofAll);
        }
    }

    /** As the venue counts it. The listing is null for a limit that is set for each instrument. */
    private long value(final Entry entry, final LimitType type, final LimitValue given, final Listing listing)
    {
        final Asset money = RiskChanges.isNotional(type) ? moneyOf(entry, given, listing) : null;
        if (given.number() == null)
        {
            return RiskLimit.NONE;
        }
        if (type == LimitType.RESTRICTED)
        {
            return entry.whole("value", 1, 1, 1);
        }
        if (type == LimitType.ORDER_RATE)
        {
            return entry.whole("value", 0, RATE_MAX, 0);
        }
        final BigDecimal value = given.number();
        final boolean isMoney = money != null;
        if (value.signum() < 0 ||
            !isMoney && (value.stripTrailingZeros().scale() > 0 || value.toBigInteger().bitLength() >= Long.SIZE))
        {
            throw entry.expected("value", (isMoney ? "an amount" : "a whole number") + " from 0 on, or " + NONE);
        }
        return isMoney ? money.toMinor(value, "value") : value.longValueExact();
    }

    /** The asset in which a notional is written; null where it is taken away in all. */
    private Asset moneyOf(final Entry entry, final LimitValue given, final Listing listing)
    {
        if (listing == null)
        {
            return given.asset() == null ? null : assets.named(entry, "asset", given.asset());
        }
        if (given.asset() != null && !given.asset().equals(listing.quote().symbol()))
        {
            throw entry.mistake("asset",
                listing.symbol() + " is priced in " + listing.quote().symbol() + ", and not in " + given.asset());
        }
        return listing.quote();
    }

    @Override
    public void export(final Export export) throws InterruptedException
    {
        final List<Owner> owners = new ArrayList<>();
        Pages.all(client.directory()::participantsWithLimits).forEach(each ->
        {
            people.learn(each);
            owners.add(new Owner(Scope.PARTICIPANT, each.name(), Id.of(each.participantId())));
        });
        Pages.all(client.directory()::accountsWithLimits).map(AccountSummary::accountId)
            .forEach(id -> owners.add(new Owner(Scope.ACCOUNT, accounts.name(id), Id.of(id))));
        final LimitUnits units = LimitUnits.of(instruments.listings());
        for (final RiskLimit limit : new TreeMap<>(ask(owners, new Warnings(units))).values())
        {
            if (RiskChanges.isBare(limit) && !units.quotes().isEmpty())
            {
                units.quotes().forEach(quote -> export(export, limit, quote.toDecimal(limit.value()), quote.symbol()));
            }
            else if (limit.asset() != null)
            {
                export(export, limit, assets.get(limit.asset()).toDecimal(limit.value()), limit.asset());
            }
            else
            {
                export(export, limit, new BigDecimal(RiskChanges.valueOf(limit, client)), null);
            }
        }
        allWorths().forEach(limit -> export.add(Section.LIMITS, limit.type(),
            limit.scope() == Scope.ACCOUNT ? null : people.name((int)limit.ownerId()),
            limit.scope() == Scope.ACCOUNT ? accounts.name(limit.ownerId()) : null,
            null, limit.amount(), null, limit.asset()));
    }

    private void export(final Export export, final RiskLimit limit, final BigDecimal value, final String asset)
    {
        final boolean isOfAccount = limit.scope() == Scope.ACCOUNT;
        export.add(Section.LIMITS, limit.type(), isOfAccount ? null : people.name((int)limit.ownerId()),
            isOfAccount ? accounts.name(limit.ownerId()) : null, limit.symbol(),
            value, limit.burst() == 0 ? null : limit.burst(), asset);
    }
}
