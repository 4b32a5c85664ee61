package io.gavel.ops.console;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import io.gavel.http.ApiException;
import io.gavel.ops.console.Provider.Attempt;
import io.gavel.ops.console.Provider.Grant;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Does once what the console does with its provider, and notes how each step went. For one run. */
final class ProviderCheck
{
    // By this, provider.js leaves the answer in the browser's address.
    private static final String STATE_PREFIX = "check.";
    private static final List<String> CHECKS =
        List.of("provider", "keys", "sign-in", "name", "role", "refresh", "fresh proof", "revocation");

    private final ProviderSettings settings;
    private final Provider provider;
    private final UnaryOperator<String> person;
    private final Map<String, Finding> findings = new LinkedHashMap<>();
    private final List<Grant> grants = new ArrayList<>();
    private OIDCProviderMetadata metadata;
    private Identity identity;

    enum Level
    {
        OK,
        /** The console works, and the finding says on which terms. */
        NOTE,
        /** It could not be tried. */
        UNKNOWN,
        PROBLEM
    }

    record Finding(String check, Level level, String seen)
    {
    }

    private interface Step
    {
        /** Gives what it has seen. */
        String run() throws IOException, ParseException, InterruptedException;
    }

    /** The person gets a request to sign in, and gives the address that his browser reaches. Null for nobody. */
    ProviderCheck(final ProviderSettings settings, final UnaryOperator<String> person)
    {
        this.settings = settings;
        this.person = person;
        provider = new Provider(settings);
    }

    /** Has a finding for each check, tried or not. */
    List<Finding> run() throws InterruptedException
    {
        CHECKS.forEach(check -> note(check, Level.UNKNOWN, "not tried, as it needs an earlier step"));
        if (!passes("provider", this::discover) || !passes("keys", this::readKeys))
        {
            return List.copyOf(findings.values());
        }
        if (person == null)
        {
            note("sign-in", Level.UNKNOWN, "nobody can sign in: run this at a terminal");
        }
        else if (passes("sign-in", this::signInFirst))
        {
            passes("name", () -> identity.name() + " becomes " + identity.nameForVenue());
            passes("role", () -> identity.role().name());
            passes("refresh", this::refresh);
            checkFreshProof();
            checkRevocation();
        }
        return List.copyOf(findings.values());
    }

    private String discover() throws IOException, ParseException, InterruptedException
    {
        metadata = provider.discover();
        return settings.issuer + " answers";
    }

    private String readKeys() throws IOException, InterruptedException
    {
        return provider.keys(metadata).size() + " published";
    }

    private String signInFirst() throws IOException, ParseException, InterruptedException
    {
        identity = signIn(provider.begin(false, state()), "Open this address, and sign in as somebody of the staff:");
        return "the provider takes client, secret and redirect address, and its ID token is valid";
    }

    private Identity signIn(final Attempt attempt, final String request)
        throws IOException, ParseException, InterruptedException
    {
        final String reached = person.apply("\n" + request + "\n\n" + attempt.request().toURI() + "\n");
        if (!reached.startsWith(settings.consoleUrl + "?"))
        {
            throw new IOException("expected an address that begins with " + settings.consoleUrl + "?: if the " +
                "provider has not sent you there, check client.id, and the redirect address that it has");
        }
        final Identity signedIn =
            provider.finish(attempt, reached.substring(reached.indexOf('?') + 1).replaceFirst("#.*", ""));
        if (signedIn.grant().hasToken())
        {
            grants.add(signedIn.grant());
        }
        return signedIn;
    }

    private String refresh() throws IOException, ParseException, InterruptedException
    {
        identity.requireRefreshToken();
        return "the provider confirms him as " + provider.refresh(identity.subject(), identity.grant()).role();
    }

    private void checkFreshProof() throws InterruptedException
    {
        if (settings.asksFactor)
        {
            note("fresh proof", Level.NOTE,
                "is left to the console's second factors, which need --factor-key-file");
            return;
        }
        passes("fresh proof", () ->
        {
            final Attempt attempt = provider.begin(true, state());
            final Identity again = signIn(attempt, "Open this address, and sign in again, as before moving money:");
            again.requireAuthenticationSince(attempt.begun());
            // The first sign-in may be only seconds old, so a provider that asks for nothing would pass by the clocks.
            final long firstSeconds = Math.max(identity.seconds(Identity.AUTH_TIME), identity.seconds("iat"));
            Provider.require(again.seconds(Identity.AUTH_TIME) > firstSeconds,
                "its auth_time is that of the first sign-in, so it has not asked again: set fresh.proof=factor");
            return "auth_time shows a new authentication, so he can move money";
        });
    }

    private void checkRevocation() throws InterruptedException
    {
        if (metadata.getRevocationEndpointURI() == null)
        {
            note("revocation", Level.NOTE, "the provider offers none, so refresh tokens last until they expire");
        }
        else if (!grants.isEmpty())
        {
            passes("revocation", () ->
            {
                for (final Grant grant : grants)
                {
                    provider.revoke(grant);
                }
                return "the provider takes refresh tokens back";
            });
        }
    }

    private boolean passes(final String check, final Step step) throws InterruptedException
    {
        try
        {
            note(check, Level.OK, step.run());
            return true;
        }
        catch (final IOException | ParseException | ApiException e)
        {
            note(check, Level.PROBLEM, e.getMessage());
            return false;
        }
    }

    private void note(final String check, final Level level, final String seen)
    {
        findings.put(check, new Finding(check, level, seen));
    }

    private static State state()
    {
        return new State(STATE_PREFIX + new State());
    }
}
