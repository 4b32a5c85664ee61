package io.gavel.factor;

import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.AttestedCredentialDataConverter;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.AuthenticationRequest;
import com.webauthn4j.data.PublicKeyCredentialParameters;
import com.webauthn4j.data.PublicKeyCredentialType;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.RegistrationRequest;
import com.webauthn4j.data.attestation.authenticator.AttestedCredentialData;
import com.webauthn4j.data.attestation.authenticator.AuthenticatorData;
import com.webauthn4j.data.attestation.statement.COSEAlgorithmIdentifier;
import com.webauthn4j.data.attestation.statement.NoneAttestationStatement;
import com.webauthn4j.data.client.Origin;
import com.webauthn4j.data.client.challenge.DefaultChallenge;
import com.webauthn4j.server.ServerProperty;
import com.webauthn4j.verifier.exception.BadOriginException;
import com.webauthn4j.verifier.exception.VerificationException;
import io.gavel.factor.Enrolment.Factor;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static com.webauthn4j.util.Base64UrlUtil.decode;
import static com.webauthn4j.util.Base64UrlUtil.encodeToString;

/** Checks passkeys (WebAuthn) for one origin. Any maker's will do, and a touch is enough, as a password came first. */
final class Passkeys
{
    private static final System.Logger LOGGER = System.getLogger(Passkeys.class.getName());
    private static final List<PublicKeyCredentialParameters> ALGORITHMS =
        Stream.of(COSEAlgorithmIdentifier.ES256, COSEAlgorithmIdentifier.RS256)
        .map(each -> new PublicKeyCredentialParameters(PublicKeyCredentialType.PUBLIC_KEY, each)).toList();

    private final ObjectConverter converter = new ObjectConverter();
    private final WebAuthnManager manager = WebAuthnManager.createNonStrictWebAuthnManager(converter);
    private final AttestedCredentialDataConverter keys = new AttestedCredentialDataConverter(converter);
    private final URI origin;

    Passkeys(final URI origin)
    {
        this.origin = origin;
    }

    Factor register(final FactorRequest request, final long nowMs)
    {
        final String label = request.checkedLabel();
        final FactorRequest.Passkey sent = request.passkey();
        return checked(() ->
        {
            final AuthenticatorData<?> data = manager.verify(
                new RegistrationRequest(decode(sent.attestationObject()), decode(sent.clientDataJSON())),
                new RegistrationParameters(server(request), ALGORITHMS, false, true))
                .getAttestationObject().getAuthenticatorData();
            final AttestedCredentialData key = data.getAttestedCredentialData();
            return new Factor(encodeToString(key.getCredentialId()), Enrolment.Kind.PASSKEY, label, nowMs,
                encodeToString(keys.convert(key)), data.getSignCount());
        });
    }

    /** Gives the passkey's new count of signatures. A count that does not rise shows a copy, and is refused. */
    long verify(final FactorRequest request, final Factor passkey)
    {
        final FactorRequest.Passkey sent = request.passkey();
        final CredentialRecordImpl known = new CredentialRecordImpl(new NoneAttestationStatement(), null, null, null,
            passkey.counter(), keys.convert(decode(passkey.data())), null, null, null, null);
        return checked(() -> manager.verify(
            new AuthenticationRequest(decode(sent.id()), decode(sent.authenticatorData()),
            decode(sent.clientDataJSON()), decode(sent.signature())),
            new AuthenticationParameters(server(request), known, null, false, true))
            .getAuthenticatorData().getSignCount());
    }

    private ServerProperty server(final FactorRequest request)
    {
        return ServerProperty.builder().origin(new Origin(origin.toString())).rpId(origin.getHost())
            .challenge(new DefaultChallenge(request.challenge().getBytes(StandardCharsets.UTF_8))).build();
    }

    private <T> T checked(final Supplier<T> check)
    {
        try
        {
            return check.get();
        }
        catch (final BadOriginException e)
        {
            throw Factors.wrong("passkeys work only at " + origin);
        }
        catch (final VerificationException e)
        {
            throw Factors.wrong("the passkey was refused: " + e.getMessage());
        }
        catch (final RuntimeException e)
        {
            // The library's parsers fail in many ways on missing or malformed bytes.
            LOGGER.log(System.Logger.Level.DEBUG, "cannot read a passkey's answer", e);
            throw Factors.wrong("the passkey's answer can't be read");
        }
    }
}
