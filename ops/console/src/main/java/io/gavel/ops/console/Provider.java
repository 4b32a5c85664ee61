package io.gavel.ops.console;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.AuthorizationResponse;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.TokenErrorResponse;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenRevocationRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.id.Subject;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.claims.ClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderConfigurationRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.gavel.http.ApiException;
import io.gavel.settings.Settings;
import io.gavel.text.HttpBodies;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks an OpenID Connect provider who somebody is, by the code flow with PKCE. An {@link ApiException} is a refusal.
 * An {@link IOException} says that there was no usable answer. For any thread.
 */
final class Provider
{
    static final int CLOCK_SKEW_SECONDS = 60;

    private static final int ANSWER_SECONDS = 5;
    // Errors that say nothing about a person or his grant.
    private static final Set<String> OTHER_ERRORS =
        Set.of("invalid_client", "server_error", "temporarily_unavailable", "slow_down");

    private final ProviderSettings settings;
    private final HttpClient http;

    /** A visit at the provider from which a browser has yet to come back. */
    record Attempt(OIDCProviderMetadata metadata, AuthenticationRequest request, CodeVerifier verifier, Instant begun)
    {
    }

    /** Lets the console ask about somebody again. For one thread at a time. */
    static final class Grant
    {
        private final OIDCProviderMetadata metadata;
        private volatile RefreshToken token;

        private Grant(final OIDCProviderMetadata metadata)
        {
            this.metadata = metadata;
        }

        boolean hasToken()
        {
            return token != null;
        }
    }

    Provider(final ProviderSettings settings)
    {
        this.settings = settings;
        final HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        http = (settings.trust == null ? client : client.sslContext(settings.trust)).build();
    }

    OIDCProviderMetadata discover() throws IOException, ParseException, InterruptedException
    {
        final OIDCProviderMetadata metadata =
            OIDCProviderMetadata.parse(read(new OIDCProviderConfigurationRequest(settings.issuer).toHTTPRequest()));
        if (!settings.issuer.equals(metadata.getIssuer()))
        {
            throw new IOException("expected issuer=" + settings.issuer + ", actual=" + metadata.getIssuer());
        }
        return metadata;
    }

    /** A fresh attempt has the person authenticate even though the provider still knows his browser. */
    Attempt begin(final boolean isFresh, final State state) throws IOException, ParseException, InterruptedException
    {
        final OIDCProviderMetadata metadata = discover();
        final CodeVerifier verifier = new CodeVerifier();
        final AuthenticationRequest.Builder request =
            new AuthenticationRequest.Builder(ResponseType.CODE, settings.scope, settings.clientId, settings.consoleUrl)
            .endpointURI(checked(metadata.getAuthorizationEndpointURI())).state(state).nonce(new Nonce())
            .codeChallenge(verifier, CodeChallengeMethod.S256);
        settings.parameters.forEach(request::customParameter);
        // Entra takes only one prompt. A fresh attempt needs no consent, as the session has a refresh token.
        if (isFresh)
        {
            request.prompt(Prompt.Type.LOGIN).maxAge(0);
        }
        else if (settings.asksConsent)
        {
            request.prompt(Prompt.Type.CONSENT);
        }
        return new Attempt(metadata, request.build(), verifier, Instant.now());
    }

    /** The query is that of the address to which the provider has sent the browser back. */
    Identity finish(final Attempt attempt, final String query) throws IOException, ParseException, InterruptedException
    {
        final AuthorizationResponse answer = AuthorizationResponse.parse(settings.consoleUrl,
            Settings.parsed(() -> URLUtils.parseParameters(query), e -> invalid(e.getMessage())));
        require(attempt.request.getState().equals(answer.getState()), "its state is not that of this browser's logon");
        require(answer.getIssuer() == null || settings.issuer.equals(answer.getIssuer()), "it is of another issuer");
        if (!answer.indicatesSuccess())
        {
            throw refusal(answer.toErrorResponse().getErrorObject());
        }
        require(answer.toSuccessResponse().getAuthorizationCode() != null, "it has no code");
        final Grant grant = new Grant(attempt.metadata);
        final OIDCTokens tokens = redeem(grant, new AuthorizationCodeGrant(
            answer.toSuccessResponse().getAuthorizationCode(), settings.consoleUrl, attempt.verifier));
        require(tokens.getIDToken() != null, "it has no ID token");
        final IDTokenClaimsSet claims = validate(grant, tokens.getIDToken(), attempt.request.getNonce());
        return identify(claims.getSubject(), claims, tokens, grant);
    }

    /** Who he is now. */
    Identity refresh(final Subject subject, final Grant grant) throws IOException, ParseException, InterruptedException
    {
        final OIDCTokens tokens = redeem(grant, new RefreshTokenGrant(grant.token));
        final IDTokenClaimsSet claims = tokens.getIDToken() == null ? null : validate(grant, tokens.getIDToken(), null);
        require(claims == null || subject.equals(claims.getSubject()), "it is about another subject");
        return identify(subject, claims == null ? new ClaimsSet() : claims, tokens, grant);
    }

    /** Gives a refresh token back, if the provider has an endpoint for that. */
    void revoke(final Grant grant) throws IOException, InterruptedException
    {
        final URI endpoint = grant.metadata.getRevocationEndpointURI();
        if (endpoint == null)
        {
            return;
        }
        final HTTPResponse answer =
            send(new TokenRevocationRequest(checked(endpoint), client(grant), grant.token).toHTTPRequest());
        // Google calls a token that is void already an invalid one.
        if (!answer.indicatesSuccess() && !"invalid_token".equals(ErrorObject.parse(answer).getCode()))
        {
            throw new IOException("status " + answer.getStatusCode() + " from " + endpoint);
        }
    }

    private ClientAuthentication client(final Grant grant)
    {
        final List<ClientAuthenticationMethod> methods = grant.metadata.getTokenEndpointAuthMethods();
        return methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC) ?
            new ClientSecretBasic(settings.clientId, settings.secret) :
            new ClientSecretPost(settings.clientId, settings.secret);
    }

    private OIDCTokens redeem(final Grant grant, final AuthorizationGrant proof)
        throws IOException, ParseException, InterruptedException
    {
        final HTTPResponse answer = send(new TokenRequest.Builder(
            checked(grant.metadata.getTokenEndpointURI()), client(grant), proof).build().toHTTPRequest());
        if (!answer.indicatesSuccess())
        {
            final ErrorObject error = TokenErrorResponse.parse(answer).getErrorObject();
            if (isAboutGrant(error, answer.getStatusCode()))
            {
                throw refusal(error);
            }
            throw new IOException("status " + answer.getStatusCode() + " for a token, error=" + error.getCode() +
                (OAuth2Error.INVALID_CLIENT.equals(error) ? ": check client.id and the secret" : ""));
        }
        final OIDCTokens tokens = OIDCTokenResponse.parse(answer).getOIDCTokens();
        // The old one may be void now, even if a later step fails.
        grant.token = tokens.getRefreshToken() == null ? grant.token : tokens.getRefreshToken();
        return tokens;
    }

    // For a token that no longer counts, Dex says invalid_request, and Entra may say interaction_required.
    private static boolean isAboutGrant(final ErrorObject error, final int status)
    {
        return OAuth2Error.INVALID_GRANT.equals(error) ||
            status == HTTPResponse.SC_BAD_REQUEST && error.getCode() != null && !OTHER_ERRORS.contains(error.getCode());
    }

    JWKSet keys(final OIDCProviderMetadata metadata) throws IOException, InterruptedException
    {
        final String mend = "choose a signing key for this client at the provider";
        try
        {
            final JWKSet keys =
                JWKSet.parse(read(new HTTPRequest(HTTPRequest.Method.GET, checked(metadata.getJWKSetURI()))));
            if (keys.isEmpty())
            {
                throw new IOException("it publishes no key: " + mend);
            }
            return keys;
        }
        catch (final java.text.ParseException e)
        {
            throw new IOException("its keys can't be read (" + e.getMessage() + "): " + mend, e);
        }
    }

    // The keys are read each time. So a new key works at once, and a withdrawn one never.
    private IDTokenClaimsSet validate(final Grant grant, final JWT token, final Nonce nonce)
        throws IOException, InterruptedException
    {
        final JWKSet keys = keys(grant.metadata);
        try
        {
            final IDTokenValidator validator = new IDTokenValidator(settings.issuer, settings.clientId,
                new JWSVerificationKeySelector<>(JWSAlgorithm.Family.SIGNATURE, new ImmutableJWKSet<>(keys)), null);
            validator.setMaxClockSkew(CLOCK_SKEW_SECONDS);
            return validator.validate(token, nonce);
        }
        catch (final BadJOSEException | JOSEException e)
        {
            throw invalid(e.getMessage());
        }
    }

    // Some providers put claims into the ID token, and others give them on request only.
    private Identity identify(final Subject subject, final ClaimsSet signed, final OIDCTokens tokens, final Grant grant)
        throws IOException, ParseException, InterruptedException
    {
        final Map<String, Object> claims = new HashMap<>();
        final URI more = grant.metadata.getUserInfoEndpointURI();
        if (more != null && settings.neededClaims().anyMatch(claim -> signed.getClaim(claim) == null))
        {
            final UserInfo info =
                UserInfo.parse(read(new UserInfoRequest(checked(more), tokens.getAccessToken()).toHTTPRequest()));
            require(subject.equals(info.getSubject()), "it is about another subject");
            claims.putAll(info.toJSONObject());
            // Only the ID token's nonce ties a time to this attempt.
            claims.remove(Identity.AUTH_TIME);
        }
        claims.putAll(signed.toJSONObject());
        return new Identity(settings, subject, claims, grant);
    }

    private String read(final HTTPRequest request) throws IOException, InterruptedException
    {
        final HTTPResponse answer = send(request);
        if (!answer.indicatesSuccess())
        {
            throw new IOException("status " + answer.getStatusCode() + " from " + request.getURI());
        }
        return answer.getBody();
    }

    // The library's own client bounds neither the length of an answer nor its whole time.
    private HTTPResponse send(final HTTPRequest request) throws IOException, InterruptedException
    {
        final HttpRequest.Builder sent = HttpRequest.newBuilder(request.getURI()).method(request.getMethod().name(),
            request.getBody() == null ? BodyPublishers.noBody() : BodyPublishers.ofString(request.getBody()));
        request.getHeaderMap().forEach((name, values) -> values.forEach(value -> sent.header(name, value)));
        final Future<HttpResponse<String>> pending = http.sendAsync(sent.build(), HttpBodies.handler());
        try
        {
            final HttpResponse<String> received = pending.get(ANSWER_SECONDS, TimeUnit.SECONDS);
            final HTTPResponse answer = new HTTPResponse(received.statusCode());
            received.headers().firstValue("Content-Type").ifPresent(type -> answer.setHeader("Content-Type", type));
            answer.setBody(received.body());
            return answer;
        }
        catch (final ExecutionException | TimeoutException e)
        {
            throw new IOException(
                "no answer from " + request.getURI() + " (" + Objects.requireNonNullElse(e.getCause(), e) + ")", e);
        }
        finally
        {
            pending.cancel(true);
        }
    }

    private static URI checked(final URI endpoint) throws IOException
    {
        if (!ProviderSettings.isProtected(endpoint))
        {
            throw new IOException("expected an endpoint with https, actual=" + endpoint);
        }
        return endpoint;
    }

    static void require(final boolean holds, final String fault)
    {
        if (!holds)
        {
            throw invalid(fault);
        }
    }

    static ApiException invalid(final String fault)
    {
        return new ApiException(403, "INVALID_ANSWER", "the provider's answer is not valid: " + fault);
    }

    private static ApiException refusal(final ErrorObject error)
    {
        return new ApiException(403, "PROVIDER_REFUSED", "the provider refuses: " + error.getCode() +
            (error.getDescription() == null ? "" : " (" + error.getDescription() + ")"));
    }
}
