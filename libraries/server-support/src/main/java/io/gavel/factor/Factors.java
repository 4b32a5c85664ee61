package io.gavel.factor;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import io.gavel.crypto.Crypto;
import io.gavel.factor.Enrolment.Factor;
import io.gavel.factor.Enrolment.Kind;
import io.gavel.http.ApiException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Answers the requests of {@code factors.js}, by which a person shows and manages his second factors. For any thread.
 *
 * <p>A request reads the person's row, decides, and replaces the row unless another request has done so. Only then does
 * it tell whether a code was right. So a code works once, and each guess counts, over all instances. Nothing is kept
 * in memory: a challenge is signed for the row's version, which its use raises.
 */
public final class Factors
{
    /** The last parts of the paths. */
    public static final List<String> STEPS =
        List.of("status", "challenge", "prove", "offer", "add", "remove", "recovery-codes");

    private static final int FACTORS_MAX = 8;
    private static final int NONCE_BYTES = 16;
    private static final Duration CHALLENGE_LIFE = Duration.ofMinutes(10);
    private static final JsonMapper JSON = JsonMapper.builderWithJackson2Defaults()
        .changeDefaultVisibility(checker -> checker.withFieldVisibility(JsonAutoDetect.Visibility.ANY)).build();

    private final String issuer;
    private final byte[] key;
    private final Passkeys passkeys;
    private final InstantSource clock;

    private record Listed(String id, Kind kind, String label, String addedAt)
    {
    }

    /** The issuer is what an authenticator calls this server. */
    public Factors(final String issuer, final FactorSettings settings, final InstantSource clock)
    {
        this.issuer = settings.origin == null ? issuer : issuer + " at " + settings.origin.getHost();
        this.clock = clock;
        key = settings.key.getBytes(UTF_8);
        passkeys = settings.origin == null ? null : new Passkeys(settings.origin);
    }

    /**
     * Takes one of the {@link #STEPS}.
     *
     * @param body JSON, or empty.
     * @return the answer, to be sent as JSON.
     * @throws ApiException where it is refused.
     */
    public Object answer(final FactorStore store, final FactorSession session, final String step, final byte[] body)
    {
        final Turn turn = new Turn(store, session, parse(body));
        return switch (step)
        {
            case "status" -> turn.status();
            case "challenge" -> Map.of("challenge", turn.challenge("prove"));
            case "prove" -> turn.prove();
            case "offer" -> turn.offer();
            case "add" -> turn.add();
            case "remove" -> turn.remove();
            case "recovery-codes" -> turn.newRecoveryCodes();
            default -> throw new ApiException(404, "NOT_FOUND", "expected one of " + STEPS);
        };
    }

    /** The refusal after which a page asks for a factor, and sends its request again. */
    public static ApiException proveAgain()
    {
        return new ApiException(403, "PROVE_AGAIN", "show your second factor again first");
    }

    static ApiException wrong(final String why)
    {
        return new ApiException(403, "WRONG_FACTOR", why);
    }

    private static FactorRequest parse(final byte[] body)
    {
        final String expected = "expected a JSON object with no fields but id, label, challenge, code and passkey";
        try
        {
            final FactorRequest request =
                JSON.readValue(body.length == 0 ? "{}" : new String(body, UTF_8), FactorRequest.class);
            ApiException.check(request != null, expected);
            return request;
        }
        catch (final JacksonException e)
        {
            // The parser's own message would quote the body, which may hold a code.
            throw ApiException.invalidParameter(expected);
        }
    }

    private byte[] derive(final String... parts)
    {
        return Crypto.hmac(key).doFinal(String.join("\n", parts).getBytes(UTF_8));
    }

    private Passkeys passkeys()
    {
        ApiException.check(passkeys != null, "this server is not set up for passkeys");
        return passkeys;
    }

    /** One request, on one version of the person's row. */
    private final class Turn
    {
        private final long nowMs = clock.millis();
        private final FactorStore store;
        private final FactorSession session;
        private final FactorRequest request;
        private final FactorStore.Row row;
        private final Enrolment his;
        private long enrolment;

        Turn(final FactorStore store, final FactorSession session, final FactorRequest request)
        {
            this.store = store;
            this.session = session;
            this.request = request;
            row = store.read(session.owner());
            his = row.enrolment() == 0 ?
                new Enrolment() : JSON.readValue(row.state(), Enrolment.class);
            enrolment = row.enrolment() == 0 ? his.id : row.enrolment();
        }

        Object status()
        {
            final List<Listed> listed = his.factors.stream().map(each ->
                new Listed(each.id(), each.kind(), each.label(), Instant.ofEpochMilli(each.addedMs()).toString()))
                .toList();
            return Map.of("factors", listed, "recoveryCodesLeft", his.recoveryHashes.size(),
                "required", session.isRequired(), "passkeys", passkeys != null);
        }

        Object prove()
        {
            final String shown;
            if (request.passkey() != null)
            {
                shown = usePasskey();
            }
            else
            {
                shown = Totp.isCode(request.plainCode()) ? useApp() : useRecoveryCode();
            }
            commit("");
            session.audit("Showed " + shown + ".");
            session.onProved(enrolment);
            return Map.of();
        }

        private String usePasskey()
        {
            checkChallenge("prove");
            final Factor passkey = his.all(Kind.PASSKEY).stream()
                .filter(each -> each.id().equals(request.passkey().id())).findAny()
                .orElseThrow(() -> wrong("this passkey is not one of yours"));
            his.use(passkey, passkeys().verify(request, passkey));
            return passkey.describe();
        }

        private String useApp()
        {
            final List<Factor> apps = his.all(Kind.APP);
            if (apps.stream().noneMatch(app -> totp(app.id()).fingerprint().equals(app.data())))
            {
                throw wrong((apps.isEmpty() ? "you have no authenticator app" :
                    "the server's key has changed since you added your app") + ": use a passkey or a recovery code");
            }
            his.countGuess(nowMs);
            for (final Factor app : apps)
            {
                final long step = totp(app.id()).stepOf(request.plainCode(), nowMs).orElse(0);
                if (step > app.counter())
                {
                    his.use(app, step);
                    return app.describe();
                }
            }
            commit("");
            throw wrong("the code is wrong, or was used before: wait for the app's next one");
        }

        private String useRecoveryCode()
        {
            if (!his.useRecoveryCode(request.plainCode()))
            {
                throw wrong("expected your app's six digits, or a recovery code that you have not used");
            }
            outdateOlderCopies();
            return "a recovery code, which leaves " + his.recoveryHashes.size();
        }

        private void outdateOlderCopies()
        {
            if (store.renewsIdOnRecovery())
            {
                enrolment = Enrolment.newId() & ~FactorStore.SAME_FACTORS | enrolment & FactorStore.SAME_FACTORS;
            }
        }

        /** Its challenge is the right to add one factor of either kind. */
        Object offer()
        {
            requireFresh();
            ApiException.check(his.factors.size() < FACTORS_MAX, "you have " + FACTORS_MAX + " factors: remove one");
            final String challenge = challenge("add");
            return Map.of("challenge", challenge, "issuer", issuer, "name", session.name(),
                "userId", HexFormat.of().formatHex(derive("user", session.owner())),
                "app", totp(Enrolment.hash(challenge)).setup(issuer, session.name()));
        }

        Object add()
        {
            checkChallenge("add");
            final Factor factor = request.passkey() == null ? confirmedApp() : passkeys().register(request, nowMs);
            ApiException.check(
                his.factors.stream().noneMatch(each -> each.id().equals(factor.id())), "you have this passkey already");
            final List<String> codes = his.factors.isEmpty() ? his.newRecoveryCodes() : List.of();
            his.factors.add(factor);
            change("Added " + factor.describe() + ".");
            session.onProved(enrolment);
            return Map.of("recoveryCodes", codes);
        }

        private Factor confirmedApp()
        {
            final String id = Enrolment.hash(request.challenge());
            final Totp totp = totp(id);
            final long step = totp.stepOf(request.plainCode(), nowMs)
                .orElseThrow(() -> wrong("the code is wrong: check the app's entry and its clock"));
            return new Factor(id, Kind.APP, request.checkedLabel(), nowMs, totp.fingerprint(), step);
        }

        Object remove()
        {
            requireFresh();
            final Factor factor = his.factors.stream().filter(each -> each.id().equals(request.id())).findAny()
                .orElseThrow(() -> new ApiException(404, "NOT_FOUND", "you have no such factor"));
            ApiException.check(
                his.factors.size() > 1 || !session.isRequired(), "you must have a second factor: add another first");
            his.factors.remove(factor);
            // What was shown for the old id then counts at no instance.
            enrolment = Enrolment.newId();
            change("Removed " + factor.describe() + ".");
            if (!his.factors.isEmpty())
            {
                session.onProved(enrolment);
            }
            session.onRemoved();
            return Map.of();
        }

        Object newRecoveryCodes()
        {
            requireFresh();
            ApiException.check(!his.factors.isEmpty(), "add a second factor first");
            final List<String> codes = his.newRecoveryCodes();
            outdateOlderCopies();
            change("Made new recovery codes.");
            return Map.of("recoveryCodes", codes);
        }

        private void requireFresh()
        {
            if (!his.factors.isEmpty() && !session.isFresh(enrolment))
            {
                throw proveAgain();
            }
        }

        private Totp totp(final String factorId)
        {
            return new Totp(derive("app", session.owner(), factorId));
        }

        String challenge(final String purpose)
        {
            return signed(purpose, nowMs + "." + HexFormat.of().formatHex(Enrolment.random(NONCE_BYTES)));
        }

        private String signed(final String purpose, final String text)
        {
            return text + "." + HexFormat.of().formatHex(
                derive(purpose, session.owner(), session.id(), row.version() + " " + row.enrolment(), text));
        }

        private void checkChallenge(final String purpose)
        {
            final String[] parts = String.valueOf(request.challenge()).split("\\.");
            final boolean isOurs = parts.length == 3 && MessageDigest.isEqual(
                signed(purpose, parts[0] + "." + parts[1]).getBytes(UTF_8), request.challenge().getBytes(UTF_8));
            if (!isOurs || Math.abs(nowMs - Long.parseLong(parts[0])) > CHALLENGE_LIFE.toMillis())
            {
                throw wrong("the challenge is used up or too old: begin again");
            }
        }

        private void change(final String news)
        {
            commit(news);
            session.audit(news);
        }

        private void commit(final String news)
        {
            final FactorStore.Row next = his.factors.isEmpty() ? new FactorStore.Row(row.version() + 1, 0, "") :
                new FactorStore.Row(row.version() + 1, enrolment, JSON.valueToTree(his).toString());
            if (!store.replace(session.owner(), next, news))
            {
                throw new ApiException(409, "CONFLICT", "another request for your factors came first: try again");
            }
        }
    }
}
