package io.gavel.names;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Has a whole JVM keep the last good address of each name, for the clients of HTTP, databases, mail and Kafka, which
 * take no resolver. Only Gavel's own processes install it.
 *
 * <p>It wraps the resolver in a private field of {@link InetAddress}, below the JDK's cache. JDK 17 has no public way.
 * The stale cache of newer JDKs still has a caller wait for a resolver that hangs.
 */
public final class JvmNames
{
    // The JDK does not tell a name that was deleted from DNS that is down. A webhook's name may be given up, and its
    // address given to a stranger, so none is kept for ever.
    private static final AddressBook BOOK = new AddressBook(TimeUnit.DAYS.toNanos(1), System::nanoTime);
    private static final Pattern AUTHORITY = Pattern.compile("//(?:[^/?@]*@)?([^/?]+)");

    private static volatile boolean isInstalled;

    private JvmNames()
    {
    }

    /** Call it before the first lookup. A JVM that does not allow it gets a warning, and resolves as before. */
    public static synchronized void install()
    {
        try
        {
            if (!isInstalled)
            {
                wrapResolver();
                isInstalled = true;
            }
        }
        catch (final ReflectiveOperationException | RuntimeException e)
        {
            System.getLogger(JvmNames.class.getName()).log(System.Logger.Level.WARNING, "while DNS is down, this " +
                "process will reach only the nodes: start it by ./gavel, on JDK 17 to 25 (" + e + ")");
        }
    }

    /** Looks up the hosts of a URL in the background, as it may first be needed when DNS is down. JDBC has several. */
    public static void expect(final String url)
    {
        final Matcher authority = AUTHORITY.matcher(url);
        if (isInstalled && authority.find())
        {
            Stream.of(authority.group(1).split(",")).forEach(host -> HostNames.expect(host.replaceFirst(":\\d+$", "")));
        }
    }

    private static void wrapResolver() throws ReflectiveOperationException
    {
        // Servers have java.lang open already. So command lines that were written for a release need no new flag.
        opened(Module.class.getDeclaredMethod("implAddOpens", String.class, Module.class))
            .invoke(InetAddress.class.getModule(), "java.net", JvmNames.class.getModule());

        final boolean isJdk17 = 17 == Runtime.version().feature();
        final Field field = opened(InetAddress.class.getDeclaredField(isJdk17 ? "nameService" : "resolver"));
        final Object resolver =
            isJdk17 ? field.get(null) : opened(InetAddress.class.getDeclaredMethod("resolver")).invoke(null);
        field.set(null, Proxy.newProxyInstance(null, new Class<?>[]{field.getType()}, new Wrapper(resolver)));
    }

    private static <T extends AccessibleObject> T opened(final T member)
    {
        member.setAccessible(true);
        return member;
    }

    private record Wrapper(Object resolver) implements InvocationHandler
    {
        @Override
        public Object invoke(final Object proxy, final Method method, final Object[] args) throws UnknownHostException
        {
            return switch (method.getName())
            {
                case "lookupAllHostAddr" -> BOOK.addresses((String)args[0], name -> (InetAddress[])call(method, args));
                case "lookupByName" -> Stream.of(BOOK.addresses(
                    (String)args[0], name -> ((Stream<?>)call(method, args)).toArray(InetAddress[]::new)));
                default -> call(method, args);
            };
        }

        private Object call(final Method method, final Object[] args) throws UnknownHostException
        {
            try
            {
                return opened(method).invoke(resolver, args);
            }
            catch (final ReflectiveOperationException e)
            {
                if (e.getCause() instanceof UnknownHostException unknown)
                {
                    throw unknown;
                }
                throw new IllegalStateException("the JDK's resolver failed: " + e.getCause(), e);
            }
        }
    }
}
