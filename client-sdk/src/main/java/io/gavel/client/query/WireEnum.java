package io.gavel.client.query;

import io.gavel.schema.*;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.LogonKind;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.WorthType;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The values of an enum by their code on the wire. Codes that this version does not know, as of a newer venue, have the
 * unknown value.
 */
public final class WireEnum<E>
{
    static final WireEnum<AccountStatus> ACCOUNT_STATUS =
        new WireEnum<>((raw) -> AccountStatus.get((short)raw), AccountStatus.NULL_VAL);
    public static final WireEnum<CancelReason> CANCEL_REASON =
        new WireEnum<>((raw) -> CancelReason.get((short)raw), CancelReason.NULL_VAL);
    public static final WireEnum<ExecType> EXEC_TYPE =
        new WireEnum<>((raw) -> ExecType.get((short)raw), ExecType.NULL_VAL);
    static final WireEnum<CorporateActionType> ACTION_TYPE =
        new WireEnum<>((raw) -> CorporateActionType.get((short)raw), CorporateActionType.NULL_VAL);
    static final WireEnum<LogonKind> LOGON_KIND =
        new WireEnum<>((raw) -> LogonKind.get((short)raw), LogonKind.NULL_VAL);
    static final WireEnum<KeyKind> KEY_KIND =
        new WireEnum<>((raw) -> KeyKind.get((short)raw), KeyKind.NULL_VAL);
    static final WireEnum<KeyRights> KEY_RIGHTS =
        new WireEnum<>((raw) -> KeyRights.get((short)raw), KeyRights.NULL_VAL);
    static final WireEnum<LimitType> LIMIT_TYPE =
        new WireEnum<>((raw) -> LimitType.get((short)raw), LimitType.NULL_VAL);
    static final WireEnum<WorthType> WORTH_TYPE =
        new WireEnum<>((raw) -> WorthType.get((short)raw), WorthType.NULL_VAL);
    public static final WireEnum<Liquidity> LIQUIDITY =
        new WireEnum<>((raw) -> Liquidity.get((short)raw), Liquidity.NULL_VAL);
    public static final WireEnum<OrdStatus> ORD_STATUS =
        new WireEnum<>((raw) -> OrdStatus.get((short)raw), OrdStatus.NULL_VAL);
    public static final WireEnum<OrdType> ORD_TYPE =
        new WireEnum<>((raw) -> OrdType.get((short)raw), OrdType.NULL_VAL);
    public static final WireEnum<RejectReason> REJECT_REASON =
        new WireEnum<>(RejectReason::get, RejectReason.NULL_VAL);
    public static final WireEnum<PaymentKind> PAYMENT_KIND =
        new WireEnum<>((raw) -> PaymentKind.get((short)raw), PaymentKind.NULL_VAL);
    public static final WireEnum<PaymentStatus> PAYMENT_STATUS =
        new WireEnum<>((raw) -> PaymentStatus.get((short)raw), PaymentStatus.NULL_VAL);
    static final WireEnum<Role> ROLE =
        new WireEnum<>((raw) -> Role.get((short)raw), Role.NULL_VAL);
    public static final WireEnum<Side> SIDE =
        new WireEnum<>((raw) -> Side.get((short)raw), Side.NULL_VAL);
    public static final WireEnum<TimeInForce> TIME_IN_FORCE =
        new WireEnum<>((raw) -> TimeInForce.get((short)raw), TimeInForce.NULL_VAL);
    static final WireEnum<TradingPhase> TRADING_PHASE =
        new WireEnum<>((raw) -> TradingPhase.get((short)raw), TradingPhase.NULL_VAL);

    private static final int CODES = 256;

    private final List<E> values;
    private final E unknown;

    private WireEnum(final IntFunction<E> lookup, final E unknown)
    {
        this.unknown = unknown;
        values = IntStream.range(0, CODES).mapToObj((code) -> known(code, lookup)).toList();
    }

    private E known(final int code, final IntFunction<E> lookup)
    {
        try
        {
            return lookup.apply(code);
        }
        catch (final IllegalArgumentException e)
        {
            return unknown;
        }
    }

    /** The value of a code, from 0. */
    public E get(final int code)
    {
        return code < CODES ? values.get(code) : unknown;
    }
}
