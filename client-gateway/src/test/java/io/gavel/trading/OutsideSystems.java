package io.gavel.trading;

import io.gavel.client.FundingTerms;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.keys.NewKey;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

import static io.gavel.trading.TradedVenue.done;

/**
 * The keys of a venue's custodian and of its sign-up service. The custodian has USD and BTC. A withdrawal of USD is at
 * least 10, costs 1, and needs approval above 5,000 a day. A destination of BTC waits for a day.
 */
public record OutsideSystems(NewKey custodian, NewKey signUp)
{
    public static OutsideSystems addTo(final TradedVenue venue)
    {
        final NewKey custodian = add(venue, "bank", Role.CUSTODIAN);
        final int id = custodian.key().participantId();
        done(venue.funding().setTermsAlone(new FundingTerms("USD", id, BigDecimal.TEN, BigDecimal.ONE,
            BigDecimal.valueOf(10_000), BigDecimal.valueOf(5_000), Duration.ZERO, BigDecimal.valueOf(1_000_000))));
        done(venue.funding().setTermsAlone(
            new FundingTerms("BTC", id, BigDecimal.ZERO, BigDecimal.ZERO, null, null, Duration.ofDays(1), null)));
        return new OutsideSystems(custodian, add(venue, "sign-up", Role.ONBOARDING));
    }

    /** A participant with a key of the rights TRADE. */
    public static NewKey add(final TradedVenue venue, final String name, final Role role)
    {
        final NewKey key = key((int)done(venue.operator().addParticipant(name, "secret".toCharArray(), role)));
        done(venue.operatorClient().addApiKey(key.key()));
        return key;
    }

    /** Still to be added. */
    public static NewKey key(final int participantId)
    {
        return NewKey.hmac(TradedVenue.MASTER_KEY.sealingKey(), participantId, KeyRights.TRADE, null, List.of());
    }
}
