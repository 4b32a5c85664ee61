package io.gavel.ops.console;

import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.schema.Role;
import io.gavel.settings.Settings;
import io.gavel.text.TextFile;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The file that names an OpenID Connect provider, and says which of its groups have which role. */
final class ProviderSettings
{
    static final List<String> KEYS = List.of("issuer", "client.id", "client.secret.file", "console.url",
        "groups.operator", "groups.risk.officer", "groups.claim", "name.claim", "scope", "consent", "ca.file",
        "outage.minutes", "name.domain", "required.claims", "parameters", "fresh.proof");

    // The console sets these, or relies on their absence.
    private static final List<String> OWN_PARAMETERS = List.of("response_type", "response_mode", "client_id",
        "redirect_uri", "scope", "state", "nonce", "code_challenge", "code_challenge_method", "prompt", "max_age",
        "request", "request_uri");

    final Issuer issuer;
    final ClientID clientId;
    final Secret secret;
    /** Ends with a slash. The provider sends browsers back to it. */
    final URI consoleUrl;
    final String groupsClaim;
    final String nameClaim;
    /** Whose addresses become names without it; empty for none. */
    final String nameDomain;
    /** The values that everybody's claims must have. */
    final Map<String, String> requiredClaims;
    /** Further ones for the provider's logon page. */
    final Map<String, String> parameters;
    /** Whether a second factor at the console, and not the provider, shows who moves money. */
    final boolean asksFactor;
    final Scope scope;
    final boolean asksConsent;
    /** Null for the JDK's authorities. */
    final SSLContext trust;
    /** How long a session outlives the provider's last answer about it. */
    final Duration outage;

    private final List<String> operators;
    private final List<String> riskOfficers;

    /** Throws a {@link CommandFailure} that names the file, the key, and what is expected. */
    ProviderSettings(final Path file)
    {
        final Properties values = Settings.read("the provider's file", file, ProviderSettings::wrong);
        for (final String key : values.stringPropertyNames())
        {
            if (!KEYS.contains(key))
            {
                throw wrong(file + ": key '" + key + "' is not known: expected " + String.join(", ", KEYS), null);
            }
        }
        final Settings settings = new Settings(values::getProperty,
            (key, value, fault, expected) -> wrong(file + ": " + key + "='" + value + "': expected " + expected, null));
        final Path directory = file.toAbsolutePath().getParent();
        issuer = new Issuer(url(settings, "issuer"));
        clientId = new ClientID(filled(settings, "client.id", ""));
        filled(settings, "client.secret.file", "");
        secret = new Secret(settings.secret("client.secret.file", directory));
        consoleUrl = URI.create(url(settings, "console.url").replaceFirst("/*$", "/"));
        operators = items(settings, "groups.operator");
        riskOfficers = items(settings, "groups.risk.officer");
        settings.check(!operators.isEmpty() || !riskOfficers.isEmpty(), "groups.operator", "at least one group");
        groupsClaim = filled(settings, "groups.claim", "groups");
        nameClaim = filled(settings, "name.claim", "preferred_username");
        nameDomain = settings.text("name.domain", "");
        settings.check(nameDomain.matches("[A-Za-z0-9.-]*"), "name.domain", "a domain such as example.com");
        requiredClaims = pairs(settings, "required.claims");
        parameters = pairs(settings, "parameters");
        settings.check(OWN_PARAMETERS.stream().noneMatch(parameters::containsKey), "parameters",
            "none of " + String.join(", ", OWN_PARAMETERS));
        final String freshProof = settings.text("fresh.proof", Proof.PROVIDER);
        asksFactor = Proof.FACTOR.equals(freshProof);
        settings.check(asksFactor || Proof.PROVIDER.equals(freshProof), "fresh.proof", "provider or factor");
        scope = Scope.parse("openid " + settings.text("scope", "profile offline_access"));
        asksConsent = settings.bool("consent", "false");
        trust = settings.text("ca.file", "").isEmpty() ? null : settings.trusting("ca.file", directory);
        outage = Duration.ofMinutes(settings.number("outage.minutes", 5, 2, 60));
    }

    /** Null for none. */
    Role roleOf(final Collection<?> groups)
    {
        if (operators.stream().anyMatch(groups::contains))
        {
            return Role.OPERATOR;
        }
        return riskOfficers.stream().anyMatch(groups::contains) ? Role.RISK_OFFICER : null;
    }

    Stream<String> neededClaims()
    {
        return Stream.concat(Stream.of(groupsClaim, nameClaim), requiredClaims.keySet().stream());
    }

    /** Each in quotes, which shows where a comma was taken for part of a name. */
    String groupNames()
    {
        return Stream.concat(operators.stream(), riskOfficers.stream()).map(it -> "'" + it + "'")
            .collect(Collectors.joining(" or "));
    }

    /** Whether nobody on a network can read or change what is sent there. */
    static boolean isProtected(final URI url)
    {
        return url != null && url.getHost() != null && ("https".equals(url.getScheme()) ||
            "http".equals(url.getScheme()) && List.of("localhost", "127.0.0.1", "[::1]").contains(url.getHost()));
    }

    private static String url(final Settings settings, final String key)
    {
        final String expected = "an address with https and without a query; http only on loopback";
        final URI url = Settings.parsed(() -> URI.create(settings.text(key, "")), e -> settings.wrong(key, expected));
        settings.check(isProtected(url) && url.getQuery() == null && url.getFragment() == null, key, expected);
        return url.toString();
    }

    private static String filled(final Settings settings, final String key, final String missing)
    {
        settings.check(!settings.text(key, missing).isEmpty(), key, "a value");
        return settings.text(key, missing);
    }

    private static Map<String, String> pairs(final Settings settings, final String key)
    {
        final Map<String, String> pairs = new LinkedHashMap<>();
        for (final String item : items(settings, key))
        {
            final List<String> parts = Stream.of(item.split("=", 2)).map(TextFile::strip).toList();
            final boolean isNewPair = parts.size() == 2 && !parts.contains("") && !pairs.containsKey(parts.get(0));
            settings.check(isNewPair, key, "name=value, separated by semicolons, and each name once");
            pairs.put(parts.get(0), parts.get(1));
        }
        return pairs;
    }

    // A group of a directory service has commas in its name.
    private static List<String> items(final Settings settings, final String key)
    {
        return Stream.of(settings.text(key, "").split(";")).map(TextFile::strip).filter(it -> !it.isEmpty()).toList();
    }

    private static CommandFailure wrong(final String message, final Throwable cause)
    {
        return new CommandFailure(message, Errors.WRONG_ARGUMENT, cause);
    }
}
