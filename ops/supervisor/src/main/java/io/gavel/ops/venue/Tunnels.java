package io.gavel.ops.venue;

import io.gavel.format.Directories;
import io.gavel.format.Resources;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;
import io.gavel.text.TextFile;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.SecureRandom;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.crypto.KeyAgreement;

/**
 * The WireGuard tunnels between all hosts of a venue, the operator's machine and the monitoring one. Each folder
 * has one file for {@code wg-quick}, with its own private key and the others' public keys. That is all the state.
 */
final class Tunnels
{
    /** Its name is that of the interface. */
    static final String FILE_NAME = "gavel0.conf";
    static final String USUAL_NETWORK = "10.77.0.0/24";
    static final String START = "install -m 600 " + FILE_NAME + " /etc/wireguard/ && wg-quick up gavel0";
    private static final String REMOVED = FILE_NAME + ".removed";
    private static final int PORT = 51_820;
    private static final int MONITOR = 253;
    private static final int OPERATOR = 254;
    // With WireGuard's 80 bytes it fits a path of 1,280. The nodes fit their packets to it.
    private static final int MTU = 1_200;
    private static final int KEY_BYTES = 32;
    private static final BigInteger BASE_POINT = BigInteger.valueOf(9);
    private static final String FIND_PEERS = Resources.text(Tunnels.class, "find-peers.sh").lines()
        .filter(line -> !line.startsWith("#")).map(String::strip).collect(Collectors.joining(" "));

    private final Path directory;
    private final Peer operator;
    // By the host's name.
    private final Map<String, Peer> hosts = new LinkedHashMap<>();
    // The addresses of hosts that were removed. A tunnel that is up keeps its address when it is loaded anew.
    private final Map<String, String> former = new LinkedHashMap<>();

    private record Peer(String address, String privateKey)
    {
    }

    private Tunnels(final Path directory, final Peer operator)
    {
        this.directory = directory;
        this.operator = operator;
    }

    /** Tunnels without hosts, in a network such as {@link #USUAL_NETWORK}. Nothing is written yet. */
    static Tunnels create(final Path directory, final String network)
    {
        final Tunnels tunnels = new Tunnels(directory, new Peer(network.replace(".0/24", "." + OPERATOR), newKey()));
        tunnels.hosts.put(HostLists.MONITORING, new Peer(network.replace(".0/24", "." + MONITOR), newKey()));
        return tunnels;
    }

    /** Those of an operator's folder; null where the venue has none. */
    static Tunnels read(final Path directory) throws IOException
    {
        if (!Files.exists(directory.resolve(FILE_NAME)))
        {
            return null;
        }
        final Tunnels tunnels = new Tunnels(directory, peer(directory.resolve(FILE_NAME)));
        for (final Path folder : Directories.entries(directory))
        {
            final String name = folder.getFileName().toString();
            if (Files.exists(folder.resolve(FILE_NAME)))
            {
                tunnels.hosts.put(name, peer(folder.resolve(FILE_NAME)));
            }
            else if (Files.exists(folder.resolve(REMOVED)))
            {
                tunnels.former.put(name, peer(folder.resolve(REMOVED)).address);
            }
        }
        return tunnels;
    }

    private static Peer peer(final Path file) throws IOException
    {
        final Properties keys = TextFile.properties(file);
        final Peer peer = new Peer(
            keys.getProperty("Address", "").strip().replace("/24", ""), keys.getProperty("PrivateKey", "").strip());
        if (!peer.address.matches("(\\d{1,3}\\.){3}\\d{1,3}") || !peer.privateKey.matches("[A-Za-z0-9+/]{43}="))
        {
            throw new CommandFailure(file + ": expected an Address and a PrivateKey");
        }
        return peer;
    }

    /** A host's address in the tunnels. A new host is given a key, and the address that it once had or a free one. */
    String addressOf(final String host)
    {
        return hosts.computeIfAbsent(host, added -> new Peer(former.containsKey(host) ? former.get(host) :
            IntStream.range(1, OPERATOR)
            .mapToObj(last -> operator.address.replaceFirst("\\d+$", Integer.toString(last)))
            .filter(address -> !has(address) && !former.containsValue(address)).findFirst()
            .orElseThrow(() -> new CommandFailure("the tunnels' network has no free address")), newKey())).address;
    }

    /** Whether a host has this address in the tunnels. */
    boolean has(final String address)
    {
        return hosts.values().stream().anyMatch(peer -> peer.address.equals(address));
    }

    /** Shuts out whoever has the host's present key. */
    void renewKey(final String host)
    {
        hosts.put(host, new Peer(addressOf(host), newKey()));
    }

    void remove(final String host) throws IOException
    {
        former.put(host, hosts.remove(host).address);
        final Path folder = directory.resolve(host);
        Files.move(folder.resolve(FILE_NAME), folder.resolve(REMOVED), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Writes the file of the operator, and of each host that has a folder. */
    void write() throws IOException
    {
        hosts.keySet().removeIf(name -> !Files.isDirectory(directory.resolve(name)));
        Secrets.write(directory.resolve(FILE_NAME), text(operator));
        for (final Map.Entry<String, Peer> host : hosts.entrySet())
        {
            Secrets.write(directory.resolve(host.getKey()).resolve(FILE_NAME), text(host.getValue()));
        }
    }

    private String text(final Peer own)
    {
        final boolean isOperator = own == operator;
        final StringBuilder text = new StringBuilder("# For wg-quick. ./gavel members writes this file anew.\n")
            .append("[Interface]\nAddress = ").append(own.address).append("/24\nPrivateKey = ").append(own.privateKey)
            .append(isOperator ? "" : "\nListenPort = " + PORT).append("\nMTU = ").append(MTU)
            .append("\n# Looks up the names in the comments below, as wg refuses a whole file for one unknown name.")
            .append("\nPostUp = ").append(FIND_PEERS).append('\n');
        hosts.forEach((name, peer) -> text.append(peer == own ? "" : section(name, peer) + endpoint(name, peer)));
        // The operator's machine may be anywhere. The hosts answer to where its packets come from.
        return text + (isOperator ? "" : section("the operator's machine", operator));
    }

    private static String section(final String name, final Peer peer)
    {
        return "\n# " + name + "\n[Peer]\nPublicKey = " + publicKey(peer.privateKey) + "\nAllowedIPs = " +
            peer.address + "/32\n";
    }

    /** Both ends call, so it is enough that one knows the other's address. */
    private static String endpoint(final String host, final Peer peer)
    {
        if (HostLists.MONITORING.equals(host))
        {
            // That is the name of a folder. The machine may be anywhere, and calls the hosts.
            return "";
        }
        final String line = "Endpoint = " + host + ":" + PORT;
        return (host.matches("[\\d.]+") ? line : "# " + line + " for " + publicKey(peer.privateKey)) +
            "\nPersistentKeepalive = 25\n";
    }

    private static String newKey()
    {
        final byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    /** As {@code wg pubkey} gives it: RFC 7748's function of the private key and the curve's base point. */
    static String publicKey(final String privateKey)
    {
        try
        {
            final KeyFactory keys = KeyFactory.getInstance("X25519");
            final KeyAgreement function = KeyAgreement.getInstance("X25519");
            function.init(keys.generatePrivate(
                new XECPrivateKeySpec(NamedParameterSpec.X25519, Base64.getDecoder().decode(privateKey))));
            function.doPhase(keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, BASE_POINT)), true);
            return Base64.getEncoder().encodeToString(function.generateSecret());
        }
        catch (final GeneralSecurityException e)
        {
            throw new IllegalStateException("this JDK has no X25519", e);
        }
    }
}
