package io.gavel.chaos.simulation;

import io.gavel.client.ApiKey;
import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.DayDesk;
import io.gavel.client.DayRoll;
import io.gavel.client.FeeRates;
import io.gavel.client.FeeTier;
import io.gavel.client.FeeTiers;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.InstrumentDesk;
import io.gavel.client.LedgerDesk;
import io.gavel.client.OnboardingDesk;
import io.gavel.client.Report;
import io.gavel.client.RiskLimit;
import io.gavel.client.TradingHours;
import io.gavel.client.Withdrawal;
import io.gavel.engine.SomeParties;
import io.gavel.client.WorthLimit;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.LimitType;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.TradingPhase;
import io.gavel.schema.WorthType;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.LimitKind;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Makes one admin command, as any of the roles that usually send it. */
final class ComparedCommands
{
    private static final BigDecimal CENT = new BigDecimal("0.01");
    private static final ZoneId UTC = ZoneId.of("UTC");

    private final Map<AdminCommand, Supplier<CompletableFuture<?>>> calls = new TreeMap<>();
    private final ComparedVenue venue;
    private final ComparedDice dice;
    private final GavelOperator admin;
    private final GavelOperator staff;
    private final GavelClient trader;
    private final int accountId;
    private final int traderId;

    ComparedCommands(final long seed, final ComparedVenue venue)
    {
        this.venue = venue;
        dice = new ComparedDice(seed, venue);
        accountId = dice.account();
        traderId = ComparedDice.ownerOf(accountId);
        trader = venue.load.trader(accountId);
        admin = venue.admin();
        staff = dice.oneIn(3) ? venue.officer() : admin;
        addListings();
        addDays();
        addParticipants();
        addControls();
        addLedger();
        addPayments();
        addUpkeep();
    }

    /** Does nothing for a command that it does not know, which the test then misses. */
    CompletableFuture<?> send(final AdminCommand command)
    {
        return calls.getOrDefault(command, () -> CompletableFuture.completedFuture("nothing")).get();
    }

    private void addListings()
    {
        final InstrumentDesk instruments = admin.instruments();
        final CorporateActionDesk actions = admin.corporateActions();
        calls.put(AdminCommand.ADD_ASSET, () -> admin.addAsset("N" + dice.below(2), 0));
        calls.put(AdminCommand.SET_OUTSIDE_ID, () -> admin.setOutsideId(dice.asset(), "X" + dice.below(3)));
        calls.put(AdminCommand.ADD_INSTRUMENT, () -> dice.oneIn(3) ? listAgain(dice.listing()) :
            admin.addInstrument(
                "I" + dice.below(1_000_000), dice.asset(), dice.cash(), CENT, BigDecimal.ONE, Collar.NONE));
        calls.put(AdminCommand.DELIST_INSTRUMENT, () -> instruments.delist(dice.symbol()));
        calls.put(AdminCommand.SET_TICK_AND_LOT,
            () -> instruments.setTickAndLot(dice.symbol(), CENT.multiply(dice.amount(2)), dice.amount(2)));
        calls.put(AdminCommand.SET_INSTRUMENT,
            () -> instruments.setInstrument(dice.symbol(), dice.below(2), dice.below(2)));
        calls.put(AdminCommand.SET_COLLAR, () -> instruments.setCollar(dice.symbol(),
            new Collar(dice.price(), 1_500 * dice.below(3), 800 * dice.below(3), ComparedVenue.AUCTION)));
        calls.put(AdminCommand.SPLIT_ASSET,
            () -> actions.split(dice.share(), 3, 2 + 2 * dice.below(2), payment(), dice.requestKey()));
        calls.put(AdminCommand.PAY_DIVIDEND,
            () -> actions.payDividend(dice.oneIn(8) ? dice.asset() : dice.share(), payment(), dice.requestKey()));
        calls.put(AdminCommand.CHANGE_SYMBOL,
            () -> actions.changeSymbol(dice.share(), "S" + dice.below(9), dice.requestKey()));
    }

    // Shards never give a symbol to other assets.
    private CompletableFuture<?> listAgain(final Listing old)
    {
        return admin.addInstrument(
            old.symbol(), old.base().symbol(), old.quote().symbol(), CENT, BigDecimal.ONE, Collar.NONE);
    }

    private CorporateActionDesk.Payment payment()
    {
        return new CorporateActionDesk.Payment(
            accountId, CENT.multiply(dice.amount(60)), dice.oneIn(3) ? dice.share() : dice.cash());
    }

    private void addDays()
    {
        final LocalTime time = LocalTime.of(6 + dice.below(3), ComparedVenue.MINUTE_OF_CALENDARS);
        calls.put(AdminCommand.SET_CALENDAR, () -> admin.day().setCalendar(dice.below(2), new TradingHours(UTC,
            new TradingHours.Times(time.minusHours(1), time, time.plusHours(1), time.plusHours(3), time.plusHours(4),
            time.plusHours(5)), EnumSet.allOf(DayOfWeek.class), new TreeSet<>(), new TreeMap<>())));
        calls.put(AdminCommand.SET_DAY_ROLL,
            () -> dice.oneIn(4) ? admin.day().stopRoll() : admin.day().setRoll(new DayRoll(time.plusHours(3), UTC)));
        calls.put(AdminCommand.SET_PHASE, () -> admin.day().setPhase(
            dice.any(List.of(0, 1, DayDesk.EVERY_GROUP)),
            dice.oneIn(2) ? TradingPhase.CONTINUOUS :
            dice.oneIn(2) ? TradingPhase.OPENING_AUCTION : dice.any(TradingPhase.values())));
        calls.put(AdminCommand.CLOSE_DAY, admin::closeDay);
    }

    private void addParticipants()
    {
        final int spareId = ComparedVenue.SPARE_ID;
        final String name = "n" + dice.below(2);
        final int length = ApiKey.CREDENTIAL_LENGTH;
        final ApiKey key = new ApiKey(name, traderId, KeyKind.HMAC_SHA256, KeyRights.TRADE, 0, "", new byte[length]);
        final OnboardingDesk signUp = venue.load.gateway().api().onBehalfOf(ComparedVenue.SIGN_UP_ID).onboarding();
        // The gateway acts for the last trader, who therefore has no session to lose.
        final int disabledId = dice.oneIn(2) ? spareId : ShardLoad.TRADERS;
        calls.put(AdminCommand.ADD_PARTICIPANT, () -> admin.addParticipant(name, name.toCharArray(), Role.TRADER));
        calls.put(AdminCommand.SET_PASSWORD, () -> admin.setPassword(spareId, name.toCharArray()));
        calls.put(AdminCommand.DISABLE_PARTICIPANT, () -> admin.disableParticipant(disabledId));
        calls.put(AdminCommand.ENABLE_PARTICIPANT, () -> admin.enableParticipant(disabledId));
        calls.put(AdminCommand.SET_LEI, () -> admin.setLei(ComparedDice.ownerOf(dice.account()), SomeParties.LEI));
        calls.put(AdminCommand.SET_REQUIRED_TERMS,
            () -> admin.requireTerms(ComparedDice.ownerOf(dice.account()), OrderParties.Term.setOf(dice.below(16))));
        calls.put(AdminCommand.SET_ROLE, () -> admin.setRole(
            dice.oneIn(2) ? spareId : spareId + 2, dice.any(Role.values()), GavelOperator.NO_PARTICIPANT));
        calls.put(AdminCommand.ADD_API_KEY, () -> trader.addApiKey(key));
        calls.put(AdminCommand.REVOKE_API_KEY, () -> (dice.oneIn(2) ? trader : venue.operator()).revokeApiKey(name));
        calls.put(AdminCommand.RESEAL_API_KEY, () -> admin.resealApiKey(key, Arrays.copyOf(new byte[]{1}, length)));
        calls.put(AdminCommand.ADD_ACCOUNT, () -> admin.addAccount(traderId));
        calls.put(AdminCommand.ONBOARD_TRADER, () -> signUp.onboard(
            name, new ApiKey("k" + name, 0, KeyKind.ED25519, KeyRights.TRADE, 0, "", new byte[1])));
        calls.put(AdminCommand.REPORT_IDENTITY_CHECK,
            () -> signUp.reportIdentityCheck(ShardLoad.ACCOUNTS + 1 + dice.below(2), status(), name));
        calls.put(AdminCommand.SET_ACCOUNT_STATUS, () -> staff.risk().setAccountStatus(anyAccount(), status()));
    }

    private int anyAccount()
    {
        return dice.oneIn(3) ? ShardLoad.ACCOUNTS + dice.below(3) : accountId;
    }

    private AccountStatus status()
    {
        return dice.oneIn(3) ? AccountStatus.VERIFIED : dice.any(AccountStatus.values());
    }

    // With one seed, a release or a resume ends what the kill or the halt has begun.
    private void addControls()
    {
        final Scope scope = dice.any(Scope.values());
        final int ownerId = Scope.ACCOUNT == scope ? accountId : Scope.PARTICIPANT == scope ? traderId : 0;
        final Duration auction = dice.oneIn(5) ? ComparedVenue.AUCTION : Duration.ZERO;
        calls.put(AdminCommand.KILL,
            () -> dice.oneIn(3) ? trader.killSwitch(accountId, true) : staff.risk().kill(scope, ownerId));
        calls.put(AdminCommand.RELEASE,
            () -> dice.oneIn(3) ? trader.killSwitch(accountId, false) : staff.risk().release(scope, ownerId));
        calls.put(AdminCommand.HALT, () -> dice.oneIn(2) ? staff.day().haltMarket() : staff.day().halt(dice.symbol()));
        calls.put(AdminCommand.RESUME_TRADING, () -> dice.oneIn(2) ?
            staff.day().resumeMarket(auction) : staff.day().resumeTrading(dice.symbol(), auction));
        calls.put(AdminCommand.CANCEL_ORDERS, () -> staff.risk().cancelOrders(
            dice.oneIn(3) ? GavelOperator.NO_PARTICIPANT : traderId, dice.filter(accountId)));
        calls.put(AdminCommand.SET_LIMIT, () -> staff.risk().setLimit(dice.oneIn(8) ? limit().cleared() : limit()));
        calls.put(AdminCommand.SET_WORTH_LIMIT, () -> staff.risk().setWorthLimit(new WorthLimit(
            Scope.ACCOUNT == scope ? scope : Scope.PARTICIPANT, Scope.ACCOUNT == scope ? accountId : traderId,
            dice.any(WorthType.values()), dice.cash(), dice.oneIn(8) ? null : dice.amount(2_000))));
    }

    private RiskLimit limit()
    {
        final LimitType type = dice.any(LimitType.values());
        final long value = switch (type)
        {
            case MAX_ORDER_LOTS, MAX_DAY_LOTS -> dice.below(60);
            case MAX_ORDER_NOTIONAL, MAX_DAY_NOTIONAL -> dice.below(60_000);
            case MAX_POSITION_LOTS -> dice.below(250);
            case RESTRICTED -> 1;
            // A shard has only its share of these, or a window of its own: see ShardLimitsTest.
            default -> 10_000;
        };
        final boolean isOfAccount = dice.oneIn(2);
        final String symbol = dice.oneIn(2) ? dice.symbol() : null;

        return new RiskLimit(isOfAccount ? Scope.ACCOUNT : Scope.PARTICIPANT, isOfAccount ? accountId : traderId, type,
            symbol, value, LimitType.ORDER_RATE == type ? 1_000 : 0,
            null == symbol && LimitKind.of(type).isInMoney() ? dice.cash() : null);
    }

    private void addLedger()
    {
        final LedgerDesk ledger = admin.ledger();
        final ComparedReports.Trade trade = dice.recent(venue.reports.trades, new ComparedReports.Trade(999, 1));
        final String asset = dice.oneIn(2) ? dice.cash() : dice.asset();
        final BigDecimal amount = dice.amount("USD".equals(asset) ? 700 : 100);
        final long key = dice.requestKey();
        final int otherId = accountId + accountId % 2 * 2 - 1;
        calls.put(AdminCommand.ADJUST_BALANCE, () -> dice.oneIn(4) ? withdrawAllCash() : dice.oneIn(2) ?
            ledger.deposit(anyAccount(), asset, amount, key) : ledger.withdraw(anyAccount(), asset, amount, key));
        calls.put(AdminCommand.TRANSFER, () -> dice.oneIn(2) ? trader.transfer(accountId, otherId, asset, amount, key) :
            ledger.transfer(dice.account(), anyAccount(), asset, amount, key));
        calls.put(AdminCommand.BUST_TRADE, () -> ledger.bustTrade(trade.matchId(), dice.symbol(trade.instrumentId())));
        calls.put(AdminCommand.CORRECT_TRADE, () -> ledger.correctTrade(
            trade.matchId(), dice.symbol(trade.instrumentId()), dice.price(), dice.amount(12)));
        calls.put(AdminCommand.SET_FEES,
            () -> ledger.setFees(rates(dice.oneIn(2) ? traderId : GavelOperator.NO_PARTICIPANT)));
        calls.put(AdminCommand.SET_FEE_ACCOUNT, () -> ledger.setFeeAccount(ShardLoad.ACCOUNTS + dice.below(2)));
        calls.put(AdminCommand.SET_FEE_TIERS, () -> ledger.setFeeTiers(dice.oneIn(5) ? FeeTiers.NONE :
            new FeeTiers(dice.cash(), List.of(new FeeTier(amount, rates(GavelOperator.NO_PARTICIPANT))))));
        final int debtorId = IntStream.range(1, ShardLoad.ACCOUNTS)
            .filter(venue.first().accounts().debtors()::hasOwnerOf).findFirst().orElse(accountId) + dice.below(2);
        calls.put(AdminCommand.SETTLE_DEBT, () -> switch (dice.below(3))
        {
            case 0 -> ledger.settleDebt(debtorId, dice.cash());
            case 1 -> ledger.payDebt(debtorId, dice.cash(), dice.account());
            default -> ledger.writeOffDebt(debtorId, dice.cash());
        });
    }

    private CompletableFuture<?> withdrawAllCash()
    {
        return venue.operator().account(accountId)
            .thenCompose((account) -> admin.withdraw(accountId, "USD", account.balance("USD").available()));
    }

    private FeeRates rates(final int participantId)
    {
        return new FeeRates(participantId, dice.below(2), dice.below(2_000), dice.below(9_000), dice.below(2_000));
    }

    private void addPayments()
    {
        final FundingDesk office = venue.operator().funding();
        final FundingDesk bank = dice.oneIn(4) ? office : venue.bank();
        final String asset = dice.oneIn(6) ? dice.share() : dice.cash();
        final BigDecimal amount = dice.amount("USD".equals(asset) ? 700 : 100);
        final String name = "r" + dice.below(1_000);
        final String keyId = "w" + traderId;
        final var payments = venue.first().custody().payments();
        final var all = IntStream.range(0, payments.count()).mapToObj(payments::at).toList();
        final long paymentId = dice.recent(all.stream().map((each) -> each.paymentId()).toList(), 1L);
        final Withdrawal withdrawal = new Withdrawal(name, accountId, asset, amount, "iban", "");
        calls.put(AdminCommand.SET_FUNDING_TERMS, () -> office.setTermsAlone(
            new FundingTerms(asset, ComparedVenue.BANK_ID,
            BigDecimal.ONE, dice.amount(2), dice.amount(2_000), amount, Duration.ZERO, null)));
        calls.put(AdminCommand.ADD_DESTINATION, () -> trader.funding().addDestination(asset, "iban", "", keyId));
        calls.put(AdminCommand.REMOVE_DESTINATION, () -> office.removeDestination(traderId, asset, "iban", ""));
        // Its repeat takes the deposit back.
        final boolean isKnown = all.stream().anyMatch((each) -> name.equals(each.reference()));
        calls.put(AdminCommand.REPORT_DEPOSIT, () -> bank.reportDeposit(name, accountId, asset, amount,
            isKnown ? PaymentStatus.REVERSED : dice.oneIn(5) ? PaymentStatus.PENDING : PaymentStatus.CREDITED));
        calls.put(AdminCommand.REQUEST_WITHDRAWAL, () -> dice.oneIn(2) ?
            trader.funding().withdraw(withdrawal, keyId) : trader.funding().withdrawIncludingFee(withdrawal, keyId));
        calls.put(AdminCommand.CANCEL_WITHDRAWAL, () -> trader.funding().cancel(paymentId));
        calls.put(AdminCommand.DECIDE_WITHDRAWAL,
            () -> dice.oneIn(3) ? office.decline(paymentId) : office.approve(paymentId));
        calls.put(AdminCommand.REPORT_WITHDRAWAL, () -> dice.oneIn(2) ? bank.take(paymentId) :
            dice.oneIn(2) ? bank.complete(paymentId, name) : bank.fail(paymentId, name));
        calls.put(AdminCommand.RESTATE_WITHDRAWAL, () -> office.payment(paymentId)
            .thenCompose((payment) -> venue.bank().restate(payment, PaymentStatus.COMPLETED, name)));
        calls.put(AdminCommand.END_RECONCILIATION, () -> bank.endReconciliation(asset, 1));
        calls.put(AdminCommand.PLACE_PAYMENT, () -> office.place(paymentId, asset, 0));
    }

    private void addUpkeep()
    {
        final int behaviour = venue.first().behaviour().version();
        calls.put(AdminCommand.ACTIVATE_BEHAVIOUR, () -> admin.activateBehaviour(behaviour, behaviour));
        calls.put(AdminCommand.SET_CAPACITY, () -> admin.setCapacity((1L + dice.below(2)) << 28));
        // Each shard has its own hash and its own snapshots.
        calls.put(AdminCommand.HASH_STATE, () -> staff.hashState().thenApply(Report::rejectReason));
        calls.put(AdminCommand.TAKE_SNAPSHOT, () -> admin.takeSnapshot().thenApply(Report::rejectReason));
    }
}
