package io.gavel.ops.console;

import com.nimbusds.oauth2.sdk.id.Subject;
import io.gavel.http.ApiException;
import io.gavel.ops.console.Provider.Grant;
import io.gavel.schema.AdmitStaffEncoder;
import io.gavel.schema.Role;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the provider says of somebody, as the settings read it. An {@link ApiException} says what is missing. */
record Identity(ProviderSettings settings, Subject subject, Map<String, Object> claims, Grant grant)
{
    static final String AUTH_TIME = "auth_time";

    private static final int GROUPS_SHOWN = 5;

    /** His name at the provider; empty where it gives none. */
    String name()
    {
        return text(claims.get(settings.nameClaim));
    }

    /** The name that he gets as a newcomer. */
    String nameForVenue()
    {
        if (name().isEmpty())
        {
            throw refusal("the provider gives no claim '" + settings.nameClaim + "' for " + subject +
                ": set name.claim or scope; it gives " + claimNames());
        }
        return fitted(settings.nameDomain.isEmpty() || !name().contains("@") ? name() : withoutDomain());
    }

    /** Cuts a name to what a participant's may be. */
    static String fitted(final String name)
    {
        final String plain = name.replaceAll("[^A-Za-z0-9._-]", "_");
        return plain.substring(0, Math.min(plain.length(), AdmitStaffEncoder.nameLength()));
    }

    private String withoutDomain()
    {
        // This ignores the case of ASCII letters only. equalsIgnoreCase would take a dotless i for an i.
        final Matcher address =
            Pattern.compile("([^@]+)@" + Pattern.quote(settings.nameDomain), Pattern.CASE_INSENSITIVE).matcher(name());
        if (!address.matches())
        {
            throw refusal("expected an address at " + settings.nameDomain + ", actual=" + name());
        }
        if ("email".equals(settings.nameClaim) && "false".equals(text(claims.get("email_verified"))))
        {
            throw refusal("the provider has not verified the address " + name());
        }
        return address.group(1);
    }

    Role role()
    {
        settings.requiredClaims.forEach((claim, expected) ->
        {
            if (!values(claim).contains(expected))
            {
                throw refusal("expected the claim " + claim + "='" + expected + "' for " + who() + ", actual=" +
                    shown(values(claim)));
            }
        });
        final Role role = settings.roleOf(values(settings.groupsClaim));
        if (role == null)
        {
            throw refusal("the provider's claim '" + settings.groupsClaim + "' puts " + who() + " into no group of " +
                "operators or risk officers: expected " + settings.groupNames() + ", " + groupsThatCame());
        }
        return role;
    }

    private String groupsThatCame()
    {
        if (claims.get(settings.groupsClaim) != null)
        {
            return "actual=" + shown(values(settings.groupsClaim));
        }
        if (claims.get("_claim_names") instanceof Map<?, ?> elsewhere && elsewhere.containsKey(settings.groupsClaim))
        {
            return "but he has too many groups, so the provider sends _claim_names in their place: " +
                "have it send only this client's groups, or set groups.claim=roles";
        }
        return "but that claim is missing: have the provider send it, or set groups.claim or scope; it gives " +
            claimNames();
    }

    void requireRefreshToken()
    {
        Provider.require(grant.hasToken(), "it has no refresh token, by which the console learns of a removal: allow " +
            "refresh tokens for this client, or set consent=true; Google also needs parameters=access_type=offline");
    }

    /** The request has passed through the browser, whose user may have taken prompt and max_age out of it. */
    void requireAuthenticationSince(final Instant begun)
    {
        Provider.require(seconds(AUTH_TIME) != 0, "it has no auth_time, so nothing shows a fresh authentication: " +
            "turn that optional claim on at the provider, or set fresh.proof=factor");
        Provider.require(seconds(AUTH_TIME) > begun.getEpochSecond() - Provider.CLOCK_SKEW_SECONDS,
            "its auth_time does not show a fresh authentication");
    }

    /** A time by the provider's clock, since 1970; 0 where the claim is missing. */
    long seconds(final String claim)
    {
        return claims.get(claim) instanceof Number seconds ? seconds.longValue() : 0;
    }

    private List<String> values(final String claim)
    {
        final Object value = claims.get(claim);
        final Stream<?> all = value instanceof List<?> list ? list.stream() : Stream.ofNullable(value);
        return all.map(Identity::text).toList();
    }

    private static String text(final Object value)
    {
        if (value instanceof Number number)
        {
            return new BigDecimal(number.toString()).stripTrailingZeros().toPlainString();
        }
        return value instanceof String || value instanceof Boolean ? Objects.toString(value) : "";
    }

    private static String shown(final List<String> values)
    {
        final String first =
            values.stream().limit(GROUPS_SHOWN).map(it -> "'" + it + "'").collect(Collectors.joining(", "));
        final String more = values.size() > GROUPS_SHOWN ? " and " + (values.size() - GROUPS_SHOWN) + " more" : "";
        return values.isEmpty() ? "none" : first + more;
    }

    private String claimNames()
    {
        return claims.keySet().stream().sorted().collect(Collectors.joining(", "));
    }

    private String who()
    {
        return name().isEmpty() ? subject.getValue() : name();
    }

    static ApiException refusal(final String message)
    {
        return new ApiException(403, "NOT_PERMITTED", message);
    }
}
