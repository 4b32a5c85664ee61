package io.gavel.openapi;

import io.gavel.format.Resources;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The files of a page on which Swagger UI shows a server's OpenAPI document. They all lie below one path, so that the
 * pages of two servers can share an address. The page's own policy lets it load nothing from another host.
 */
public final class ApiPage
{
    private static final String POM = "/META-INF/maven/org.webjars/swagger-ui/pom.properties";
    private static final Map<String, byte[]> LIBRARY = new ConcurrentHashMap<>();

    private final String path;
    private final String documentPath;
    private final Map<String, String> types;

    /**
     * Describes a page, and reads nothing yet.
     *
     * @param path         of the page, such as {@code /docs/trading}.
     * @param documentPath at which the same server gives the OpenAPI document.
     */
    public ApiPage(final String path, final String documentPath)
    {
        this.path = path;
        this.documentPath = documentPath;
        types = Map.of(
            path, "text/html; charset=utf-8",
            path + "/page.js", "text/javascript; charset=utf-8",
            path + "/swagger-ui-bundle.js", "text/javascript; charset=utf-8",
            path + "/swagger-ui.css", "text/css; charset=utf-8");
    }

    /** The paths of the page and of the files that it loads. */
    public Set<String> paths()
    {
        return types.keySet();
    }

    /** Of one of the {@link #paths}. */
    public String contentType(final String file)
    {
        return types.get(file);
    }

    /** Of one of the {@link #paths}. Callers share the array, and must not change it. */
    public byte[] bytes(final String file)
    {
        if (path.equals(file))
        {
            return text("page.html").replace("{files}", path).replace("{document}", documentPath)
                .getBytes(StandardCharsets.UTF_8);
        }
        final String name = file.substring(path.length() + 1);
        return "page.js".equals(name) ? read(name) : LIBRARY.computeIfAbsent(name, ApiPage::readLibrary);
    }

    private static byte[] readLibrary(final String name)
    {
        final String version = text(POM).replaceFirst("(?s).*version=(\\S+).*", "$1");
        return read("/META-INF/resources/webjars/swagger-ui/" + version + "/" + name);
    }

    private static String text(final String resource)
    {
        return new String(read(resource), StandardCharsets.UTF_8);
    }

    private static byte[] read(final String resource)
    {
        return Resources.bytes(ApiPage.class, resource);
    }
}
