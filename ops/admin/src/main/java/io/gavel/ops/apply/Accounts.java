package io.gavel.ops.apply;

import io.gavel.client.Account;
import io.gavel.client.AccountSummary;
import io.gavel.client.DirectoryPage;
import io.gavel.client.GavelClient;
import io.gavel.engine.account.Ledger;
import io.gavel.ops.apply.Step.Id;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;
import io.gavel.schema.AccountStatus;
import io.gavel.venue.Asset;
import org.agrona.collections.Int2IntCounterMap;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Accounts, and what is paid into new ones. An account is named after its owner, as ids differ between venues:
 * {@code bob} is bob's first, and {@code bob/2} his second.
 */
final class Accounts implements Part
{
    private static final Set<AccountStatus> STATUSES = EnumSet.complementOf(EnumSet.of(AccountStatus.NULL_VAL));

    private final GavelClient client;
    private final People people;
    private final Assets assets;
    // As the venue has them.
    private final Map<Long, String> names = new TreeMap<>();
    private final Set<Integer> askedOwners = new HashSet<>();
    // As the plan will leave them.
    private final Map<String, Id> ids = new HashMap<>();
    private final Map<String, Entry> closing = new HashMap<>();
    private final Map<Asset, Long> paidMinor = new HashMap<>();

    Accounts(final GavelClient client, final People people, final Assets assets)
    {
        this.client = client;
        this.people = people;
        this.assets = assets;
    }

    private void ask(final Collection<Integer> ownerIds)
    {
        final List<Integer> unknown = ownerIds.stream().filter(askedOwners::add).toList();
        Part.askEach(unknown, id -> client.directory().accountsOf(id)).forEach(this::learn);
    }

    private boolean exists(final String name)
    {
        people.idOf(ownerOf(name)).ifPresent(id -> ask(List.of(id)));
        return ids.containsKey(name);
    }

    static String ownerOf(final String name)
    {
        return name.split("/", 2)[0];
    }

    // The list has all accounts of its owners, as their order gives them their names.
    private void learn(final List<AccountSummary> accounts)
    {
        final Map<Integer, Integer> counts = new HashMap<>();
        for (final AccountSummary account : accounts)
        {
            final String name =
                name(people.name(account.participantId()), counts.merge(account.participantId(), 1, Integer::sum));
            names.put(account.accountId(), name);
            ids.put(name, Id.of(account.accountId()));
        }
    }

    private static String name(final String owner, final int number)
    {
        return number == 1 ? owner : owner + "/" + number;
    }

    /** The name of one that the venue has; null for 0. */
    String name(final long accountId)
    {
        if (accountId != 0 && !names.containsKey(accountId))
        {
            ask(List.of(VenueOptions.join(client.account(accountId)).participantId()));
        }
        return names.get(accountId);
    }

    /** The account's name that a key of an entry has, in its shortest form. */
    static String name(final Entry entry, final String key)
    {
        return entry.matching(key, "[A-Za-z0-9._-]{1,32}(/[1-9]\\d{0,6})?",
            "the owner's name, and for its further accounts NAME/2, NAME/3").replaceFirst("/1$", "");
    }

    /** The account that a key of an entry means. */
    Id named(final Entry entry, final String key)
    {
        if (!exists(name(entry, key)))
        {
            throw entry.mistake(key, "there is no account " + entry.text(key) + ": add it to accounts");
        }
        return ids.get(name(entry, key));
    }

    /** The entries of the accounts that the plan closes, by name. */
    Map<String, Entry> closing()
    {
        return closing;
    }

    @Override
    public void plan(final Plan plan) throws InterruptedException
    {
        final List<String> owners = plan.owners(Section.ACCOUNTS);
        people.ask(owners);
        ask(owners.stream().flatMap(owner -> people.idOf(owner).stream()).toList());
        final List<Entry> known = new ArrayList<>();
        plan.checkEach(Section.ACCOUNTS, entry ->
        {
            final String name = name(entry, "name");
            plan.once(entry, "account " + name);
            if (!exists(name))
            {
                add(plan, entry, name);
            }
            else if (entry.text("status") != null)
            {
                known.add(entry);
            }
        });
        final List<Account> accounts = Part.askEach(known, entry -> client.account(named(entry, "name").known()));
        for (int i = 0; i < known.size(); i++)
        {
            final Account account = accounts.get(i);
            plan.check(known.get(i), entry -> planStatus(plan, entry, account.status(), account.balances().isEmpty()));
        }
        final Set<String> unpaid = new LinkedHashSet<>();
        plan.checkEach(Section.OPENING_BALANCES, entry -> planBalance(plan, entry, unpaid));
        plan.note("accounts that are open already get no opening balance", List.copyOf(unpaid));
    }

    private void add(final Plan plan, final Entry entry, final String name)
    {
        final String[] parts = name.split("/");
        final Id owner = people.named(entry, "name", parts[0]);
        final String before = parts.length == 1 ? null : name(parts[0], Integer.parseInt(parts[1]) - 1);
        if (before != null && !ids.containsKey(before))
        {
            throw entry.mistake("name", "there is no account " + before + ": put it before " + name);
        }
        final AccountStatus first = entry.choice("status", STATUSES, AccountStatus.VERIFIED) == AccountStatus.VERIFIED ?
            AccountStatus.VERIFIED : AccountStatus.PENDING;
        ids.put(name, Id.of(plan.add(Stage.ACCOUNTS, entry, "open account " + name + " as " + first,
            operator -> operator.addAccount((int)owner.get(), first))));
        planStatus(plan, entry, first, true);
    }

    private void planStatus(final Plan plan, final Entry entry, final AccountStatus now, final boolean isEmpty)
    {
        final String name = name(entry, "name");
        final AccountStatus status = entry.choice("status", STATUSES, now);
        if (status == now)
        {
            return;
        }
        if (now == AccountStatus.CLOSED || status == AccountStatus.CLOSED && !isEmpty)
        {
            throw entry.mistake("status",
                "account " + name + (isEmpty ? " is closed for good" : " is not empty, and so can't be closed"));
        }
        if (status == AccountStatus.CLOSED)
        {
            closing.put(name, entry);
        }
        final Id id = ids.get(name);
        plan.add(Stage.STATUSES, entry, "make account " + name + " " + status +
            (now == AccountStatus.VERIFIED ? ", which cancels its orders" : ""),
            operator -> operator.risk().setAccountStatus(id.get(), status));
    }

    // The venue forgets that an account once had an asset. So only the plan that opens an account pays into it.
    private void planBalance(final Plan plan, final Entry entry, final Set<String> unpaid)
    {
        final String name = name(entry, "account");
        final Id id = named(entry, "account");
        final Asset asset = assets.named(entry, "asset", entry.text("asset"));
        plan.once(entry, "the " + asset.symbol() + " of account " + name);
        final BigDecimal amount = entry.decimal("amount", null);
        final long minor = asset.toMinor(amount, "amount");
        if (minor < 0 || minor > Ledger.TOTAL_MAX - paidMinor.getOrDefault(asset, 0L))
        {
            throw entry.expected("amount", "0 or more, and for all accounts together at most " +
                asset.toDecimal(Ledger.TOTAL_MAX).toPlainString());
        }
        if (!id.isNew())
        {
            unpaid.add(name);
        }
        else if (minor > 0)
        {
            if (closing.containsKey(name))
            {
                throw entry.mistake("account", "account " + name + " is closed, and takes no balance");
            }
            paidMinor.merge(asset, minor, Long::sum);
            plan.add(Stage.BALANCES, entry,
                "pay " + amount.toPlainString() + " " + asset.symbol() + " into account " + name,
                operator -> operator.deposit(id.get(), asset.symbol(), amount));
        }
    }

    @Override
    public void export(final Export export) throws InterruptedException
    {
        if (export.hasCustomers())
        {
            export.addLater(Section.ACCOUNTS, this::allRows);
            return;
        }
        ask(people.knownIds());
        for (final Map.Entry<Long, AccountStatus> account : Part.askEach(List.copyOf(names.keySet()),
            id -> client.account(id).thenApply(each -> Map.entry(id, each.status()))))
        {
            export.add(Section.ACCOUNTS, names.get(account.getKey()), account.getValue());
        }
    }

    // It keeps a bit for each owner, and a number only for those with several accounts.
    private Stream<Object[]> allRows()
    {
        final Map<Integer, String> owners = Participants.allNames(client);
        final BitSet seen = new BitSet();
        final Int2IntCounterMap numbers = new Int2IntCounterMap(1);
        return DirectoryPage.stream(DirectoryPage.NO_CURSOR, after ->
        {
            final DirectoryPage<AccountSummary> page = VenueOptions.join(client.directory().accounts(after));
            final List<Account> rows = Part.askEach(page.rows(), each -> client.account(each.accountId()));
            return new DirectoryPage<>(rows, page.next());
        }).filter(account -> people.isExported(account.participantId())).map(account ->
        {
            final int ownerId = account.participantId();
            final int number = seen.get(ownerId) ? numbers.incrementAndGet(ownerId) : 1;
            seen.set(ownerId);
            return new Object[]{name(owners.get(ownerId), number), account.status()};
        });
    }
}
