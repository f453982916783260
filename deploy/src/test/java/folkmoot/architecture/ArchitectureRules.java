package folkmoot.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static folkmoot.architecture.Circles.lieOnACircle;
import static folkmoot.architecture.Uses.uses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.conditions.ArchConditions;
import folkmoot.protocol.raft.Damage;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * States the rules for imports and for the simulated code ({@code docs/architecture.md}) over all
 * packages.
 */
final class ArchitectureRules {
  /** Imports run from the first to the last. */
  private static final List<String> MODULES =
      List.of(
          "pow",
          "deploy",
          "testkit",
          "pekko",
          "embedded",
          "node",
          "gateway",
          "crdt",
          "protocol",
          "client");

  /**
   * The engines, by the packages of their strategies. Each has packages of its own, which bear its
   * name in every module.
   */
  private static final SortedSet<String> ENGINES =
      new ClassFileImporter()
          .importPackages("folkmoot.protocol.engine").stream()
              .map(JavaClass::getPackageName)
              .filter(name -> !name.equals("folkmoot.protocol.engine"))
              .map(name -> name.substring(name.lastIndexOf('.') + 1))
              .collect(Collectors.toCollection(TreeSet::new));

  private ArchitectureRules() {}

  /** All of them, by a short name. */
  static SortedMap<String, ArchRule> all() {
    SortedMap<String, ArchRule> rules = new TreeMap<>();
    rules.put("circles", noCircles());
    rules.put("entities", entitiesWithoutClients());
    rules.put("modules", everyClassHasAModule());
    for (int lower = 1; lower < MODULES.size(); lower++) {
      rules.put("upward from " + MODULES.get(lower), noImportUpwardFrom(lower));
    }
    rules.put("pekko in protocol", noPekkoInProtocol());
    rules.put("more than ActorRef", noMoreThanActorRef());
    rules.put("libraries in protocol", noLibrariesInProtocol());
    for (String engine : ENGINES) rules.put(engine + " knows", noOtherEngineIn(engine));
    for (String engine : ENGINES)
      rules.put(
          engine + " as a plug-in",
          EngineBoundary.usesOnlyWhatIsOffered("folkmoot.node." + engine));
    rules.put("the example plug-in", EngineBoundary.usesOnlyWhatIsOffered("folkmoot.pow"));
    rules.put("privileges of engines", EngineBoundary.passesNothingElse("folkmoot.node.Engines"));
    rules.put("RocksDB in the store", noRocksDbInTheStore());
    rules.put("machines know the simulation", noSimulationInMachines());
    rules.put("gateway knows engines", noEngineInGateway());
    rules.put("gateway's actor knows HTTP", noHttpInTheActorOfTheGateway());
    rules.put("one client", onlyTheClientSubmits());
    rules.put("libraries in the client", onlyJacksonInClient());
    rules.put("HTTP clients", noOtherHttpClient());
    rules.put("parsers", onlyKnownParsersInClients());
    rules.put("growing pools", onlyKnownPoolsGrow());
    rules.put("classes by name", noClassByName());
    rules.put("deciders act", noActingDeciders());
    rules.put("time", noTimeOfItsOwn());
    rules.put("chance", noChanceOfItsOwn());
    rules.put("salt", noSaltedCollections());
    rules.put("futures", noFuturesInActors());
    rules.put("heap", onlyResourcesAsksForTheHeap());
    rules.put("sleep", noSleep());
    rules.put("printing", noPrinting());
    rules.put("names of loggers", actorsWithTimersNameTheirLoggers());
    rules.put("text files", oneDecoderOfText());
    rules.put("syncs of folders", onePlaceSyncsFolders());
    rules.put("host names", noHostWithoutUnderscores());
    rules.put("locale", noDefaultLocale());
    rules.put("wrappers", Wrappers.passOnDefaultMethods());
    return rules;
  }

  private static ArchRule noCircles() {
    return noClasses().should(lieOnACircle()).as("no circles between packages");
  }

  private static ArchRule entitiesWithoutClients() {
    return noClasses()
        .that()
        .resideInAnyPackage(all("entity"), all("workflow"))
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAPackage(all("client"))
                .and(DescribedPredicate.not(JavaClass.Predicates.simpleName("Consistency"))))
        .as("entities and workflows know nothing of the client but its levels of consistency");
  }

  private static ArchRule everyClassHasAModule() {
    String[] modules =
        Stream.concat(MODULES.stream(), Stream.of("entity", "workflow"))
            .map(ArchitectureRules::all)
            .toArray(String[]::new);
    return classes()
        .should()
        .resideInAnyPackage(modules)
        .as("every class is of a module: " + MODULES);
  }

  private static ArchRule noImportUpwardFrom(int lower) {
    String[] above =
        MODULES.subList(0, lower).stream().map(ArchitectureRules::all).toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAPackage(all(MODULES.get(lower)))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(above)
        .as("imports run down only: " + MODULES);
  }

  private static ArchRule noPekkoInProtocol() {
    return noClasses()
        .that()
        .resideInAPackage(all("protocol"))
        .and()
        .resideOutsideOfPackage("folkmoot.protocol.client")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.pekko..")
        .as("in protocol only the package client sees Pekko");
  }

  private static ArchRule noMoreThanActorRef() {
    return noClasses()
        .that()
        .resideInAPackage("folkmoot.protocol.client")
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAPackage("org.apache.pekko..")
                .and(
                    JavaClass.Predicates.equivalentTo(ActorRef.class)
                        .negate()
                        .as("are not ActorRef")))
        .as("of Pekko, protocol.client sees only ActorRef");
  }

  private static ArchRule noLibrariesInProtocol() {
    return noClasses()
        .that()
        .resideInAPackage(all("protocol"))
        .and()
        .resideOutsideOfPackage("folkmoot.protocol.checker.text")
        .should()
        .dependOnClassesThat()
        .resideOutsideOfPackages(
            "java..", "com.fasterxml.jackson.annotation..", "org.apache.pekko..", all("protocol"))
        .as("protocol stands on the JDK, jackson-annotations and ActorRef");
  }

  private static ArchRule onlyJacksonInClient() {
    return noClasses()
        .that()
        .resideInAnyPackage(all("client"), all("entity"), all("workflow"))
        .should()
        .dependOnClassesThat()
        .resideOutsideOfPackages(
            "java..",
            "javax.net.ssl..",
            "com.fasterxml.jackson..",
            all("client"),
            all("entity"),
            all("workflow"))
        .as("the client stands on the JDK and Jackson");
  }

  private static ArchRule noOtherEngineIn(String engine) {
    String[] others =
        ENGINES.stream()
            .filter(other -> !other.equals(engine))
            .map("folkmoot..%s.."::formatted)
            .toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAPackage("folkmoot..%s..".formatted(engine))
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAnyPackage(others)
                .and(DescribedPredicate.not(describe("are shared", ArchitectureRules::isShared))))
        .as(engine + " knows no other engine, only the records that all engines share");
  }

  /** The journal of all engines speaks in these; they stay where their published names are. */
  private static boolean isShared(JavaClass type) {
    return Stream.of(
            Voter.class,
            LogEntry.class,
            LogPosition.class,
            LogTerms.class,
            HardState.class,
            Damage.class)
        .anyMatch(shared ->
            type.getName().equals(shared.getName())
                || type.getName().startsWith(shared.getName() + "$"));
  }

  private static ArchRule noRocksDbInTheStore() {
    return noClasses()
        .that()
        .resideInAPackage("folkmoot.node.store")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("folkmoot.node.store.rocks..", "org.rocksdb..")
        .as("store.rocks imports store, which knows no RocksDB");
  }

  private static ArchRule noSimulationInMachines() {
    return noClasses()
        .that()
        .resideInAPackage("folkmoot.node.simulation.machine..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("folkmoot.node.simulation")
        .as("simulation imports simulation.machine, which knows no client or judge");
  }

  private static ArchRule noEngineInGateway() {
    return noClasses()
        .that()
        .resideInAPackage(all("gateway"))
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAPackage(all("protocol"))
                .and(
                    JavaClass.Predicates.resideOutsideOfPackages(
                        "folkmoot.protocol",
                        "folkmoot.protocol.access",
                        "folkmoot.protocol.advice",
                        "folkmoot.protocol.backup",
                        "folkmoot.protocol.catalog",
                        "folkmoot.protocol.client",
                        "folkmoot.protocol.data",
                        "folkmoot.protocol.engine",
                        "folkmoot.protocol.entity",
                        // The API of CRDT keyspaces has routes of its own.
                        "folkmoot.protocol.engine.crdt",
                        "folkmoot.protocol.faults",
                        "folkmoot.protocol.heap",
                        "folkmoot.protocol.hold",
                        "folkmoot.protocol.load",
                        "folkmoot.protocol.split",
                        "folkmoot.protocol.call",
                        "folkmoot.protocol.lock",
                        "folkmoot.protocol.saga",
                        "folkmoot.protocol.stream",
                        "folkmoot.protocol.merge",
                        "folkmoot.protocol.once",
                        "folkmoot.protocol.metrics",
                        "folkmoot.protocol.monitor",
                        "folkmoot.protocol.token",
                        "folkmoot.protocol.watch")))
        .as(
            "the gateway knows no engine, only protocol.client, keyspaces, strategies, what operations mean, what faults"
                + " there can be, by what repetitions are known and how parts report");
  }

  private static ArchRule noHttpInTheActorOfTheGateway() {
    return noClasses()
        .that()
        .resideInAnyPackage("folkmoot.gateway", "folkmoot.gateway.client", "folkmoot.gateway.hold")
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAnyPackage(
                    "org.apache.pekko.http..", "folkmoot.gateway.*..")
                .and(
                    JavaClass.Predicates.resideOutsideOfPackages(
                        "folkmoot.gateway.client", "folkmoot.gateway.hold")))
        .as("the actor of the gateway, its client and the coordinator know no HTTP");
  }

  private static ArchRule onlyTheClientSubmits() {
    return noClasses()
        .that()
        .resideOutsideOfPackage("folkmoot.gateway.client")
        .should()
        .callConstructorWhere(
            describe(
                "builds a request for the gateway",
                call ->
                    call.getTargetOwner().getName().startsWith("folkmoot.gateway.Gateway$Submit")))
        .as("StoreClient is the only way to the gateway actor");
  }

  private static ArchRule onlyKnownParsersInClients() {
    return noClasses()
        .that()
        .resideInAnyPackage(
            all("client"),
            all("entity"),
            all("workflow"),
            all("pekko"),
            all("deploy.client"),
            all("deploy.command"))
        .and()
        .haveNameNotMatching(
            ".*\\.(Fields|Values|AnswerCheck|EntityJson|Shape|WholeTextMapper"
                + "|BodyDigest|HttpAnswer|Warnings|AdviseCommand|DemoCommand)")
        .should(
            uses(
                "ObjectMapper.<init>",
                "JsonMapper.builder",
                "JsonFactory.<init>",
                "JsonFactory.builder"))
        .as("Jackson refuses some values of a node, so Fields and HttpAnswer read its answers");
  }

  private static ArchRule onlyKnownPoolsGrow() {
    return noClasses()
        .that()
        .haveNameNotMatching(".*\\.(Threads|ActivityPool|CopyRun|ParallelWrites)")
        .should(uses("Executors.newCachedThreadPool", "ContextFreePool.cached"))
        .as("a pool without a limit belongs to a class that limits its tasks");
  }

  private static ArchRule noClassByName() {
    return noClasses()
        .that()
        .doNotHaveFullyQualifiedName("folkmoot.node.HangUpSignal")
        .should(uses("Class.forName", "ClassLoader.loadClass"))
        .as("the actor system or a ServiceLoader loads the classes that a user names");
  }

  private static ArchRule noOtherHttpClient() {
    return noClasses()
        .that()
        .resideOutsideOfPackages(
            all("deploy"),
            all("testkit"),
            all("client"),
            "folkmoot.gateway.outgoing",
            "folkmoot.node.s3")
        // It opens only the URLs that the class loader gives for its own resources.
        .and()
        .haveNameNotMatching(".*\\.CheckedSettings\\$CheckedResources")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("java\\.net\\.http\\..*|.*URLConnection")
        .orShould(uses("URL.openConnection", "URL.openStream", "URL.getContent"))
        .orShould()
        .accessTargetWhere(
            describe(
                "is a client of Pekko HTTP",
                access ->
                    access
                            .getTargetOwner()
                            .getName()
                            .matches("org\\.apache\\.pekko\\.http\\.\\w+\\.Http(Ext)?")
                        && access
                            .getName()
                            .matches("single.*|connectionTo|outgoing.*|.*Pool.*|.*[cC]lient.*")))
        .as("in a node only gateway.outgoing and the target for S3 have an HTTP client");
  }

  private static ArchRule noActingDeciders() {
    return noClasses()
        .that()
        .resideInAnyPackage(all("protocol"), all("crdt"), all("pow.rules"))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "java.util.concurrent..",
            "java.nio.file..",
            "java.nio.channels..",
            "java.net..",
            "org.slf4j..",
            "org.apache.pekko.actor.typed.javadsl..")
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Thread.class)
        .as("deciders have no threads, files, sockets, loggers");
  }

  /** No simulation runs RocksDB, whose store measures how long a scan passes tombstones. */
  private static ArchRule noTimeOfItsOwn() {
    return noClasses()
        .that(Uses.simulated())
        .and()
        .doNotHaveFullyQualifiedName("folkmoot.node.store.rocks.RocksStateStore")
        .should(
            uses(
                "System.nanoTime",
                "System.currentTimeMillis",
                "Instant.now",
                "LocalDate.now",
                "LocalDateTime.now",
                "ZonedDateTime.now",
                "OffsetDateTime.now",
                "Clock.systemUTC",
                "Clock.systemDefaultZone",
                "Clock.system"))
        .as("time is handed in to whatever is simulated");
  }

  private static ArchRule noChanceOfItsOwn() {
    return noClasses()
        .that(Uses.simulated())
        .should(
            uses(
                "Math.random",
                "Random.<init>()",
                "SplittableRandom.<init>()",
                "SecureRandom.<init>",
                "SecureRandom.getInstanceStrong",
                "ThreadLocalRandom.current",
                "UUID.randomUUID",
                "Collections.shuffle(java.util.List)",
                "System.identityHashCode"))
        .as("chance is handed in to whatever is simulated");
  }

  private static ArchRule noSaltedCollections() {
    return noClasses()
        .that(Uses.simulated())
        .should(
            uses(
                    "Set.of",
                    "Set.copyOf",
                    "Map.of",
                    "Map.ofEntries",
                    "Map.copyOf",
                    "Collectors.toUnmodifiableSet",
                    "Collectors.toUnmodifiableMap")
                // Of one there is but one order.
                .except(
                    "Set.of()",
                    "Set.of(java.lang.Object)",
                    "Map.of()",
                    "Map.of(java.lang.Object,java.lang.Object)"))
        .as("no collection whose order is another in each JVM");
  }

  /** {@code ReadAhead} is no part of an actor, and is given its threads. */
  private static ArchRule noFuturesInActors() {
    return noClasses()
        .that(Uses.simulated())
        .and()
        .haveNameNotMatching(".*\\.ReadAhead(\\$Pending)?")
        .should()
        .dependOnClassesThat()
        .areAssignableTo(CompletionStage.class)
        .orShould()
        .dependOnClassesThat()
        // Not whatever is assignable to it: Pekko's mailbox is one, and the simulation runs those.
        .belongToAnyOf(Future.class, FutureTask.class, ScheduledFuture.class)
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(AskPattern.class)
        .orShould(uses("ActorContext.ask", "ActorContext.askWithStatus", "ActorContext.pipeToSelf"))
        .as("no futures in what is simulated: they run on threads that it does not own");
  }

  private static ArchRule onlyResourcesAsksForTheHeap() {
    return noClasses()
        .that()
        .resideInAnyPackage(all("node"), all("gateway"), all("protocol"))
        .and()
        .doNotHaveFullyQualifiedName("folkmoot.node.settings.Resources")
        .should(uses("Runtime.maxMemory"))
        .as("all shares of the heap stand in HeapShares");
  }

  private static ArchRule noSleep() {
    return noClasses()
        .that()
        .resideOutsideOfPackages(all("deploy"), all("testkit"))
        .should(uses("Thread.sleep", "TimeUnit.sleep", "LockSupport.parkNanos"))
        .as("nobody sleeps: there are timers");
  }

  private static ArchRule noPrinting() {
    return noClasses()
        .that()
        .resideOutsideOfPackage(all("deploy"))
        .and()
        .doNotHaveFullyQualifiedName("folkmoot.node.Main")
        .should(uses("System.out", "System.err", "Throwable.printStackTrace"))
        .orShould()
        .dependOnClassesThat()
        .resideInAPackage("java.util.logging..")
        .as("only the command and main print; all others log by SLF4J");
  }

  /**
   * Pekko names the logger of an actor after the class that first asks for it. If a timer fires
   * before the first line, that is a class of Pekko, whose INFO lines are dropped. The exceptions
   * are parts of replicas, which name their loggers elsewhere.
   */
  private static ArchRule actorsWithTimersNameTheirLoggers() {
    return noClasses()
        .that()
        .haveNameNotMatching(".*\\.(ReplicaLoader|Leader|ActiveReplica)")
        .should(
            ArchConditions.be(
                describe(
                    "without a call of setLoggerName", ArchitectureRules::logsWithTimersAndNoName)))
        .as("an actor with timers names its logger");
  }

  private static boolean logsWithTimersAndNoName(JavaClass type) {
    List<String> calls =
        type.getMethodCallsFromSelf().stream()
            .map(call -> call.getTargetOwner().getSimpleName() + "." + call.getName())
            .toList();
    return calls.contains("ActorContext.getLog")
        && !calls.contains("ActorContext.setLoggerName")
        && calls.stream()
            .anyMatch(
                call -> call.equals("Behaviors.withTimers") || call.startsWith("TimerScheduler."));
  }

  private static ArchRule noDefaultLocale() {
    return noClasses()
        .should(
            uses(
                "String.formatted",
                "String.format(java.lang.String,[Ljava.lang.Object;)",
                "PrintStream.printf(java.lang.String,[Ljava.lang.Object;)",
                "PrintStream.format(java.lang.String,[Ljava.lang.Object;)",
                "PrintWriter.printf(java.lang.String,[Ljava.lang.Object;)",
                "PrintWriter.format(java.lang.String,[Ljava.lang.Object;)",
                "Formatter.<init>()",
                "Formatter.<init>(java.lang.Appendable)",
                "String.toLowerCase()",
                "String.toUpperCase()",
                "NumberFormat.getInstance()",
                "DecimalFormat.<init>(java.lang.String)",
                "DateTimeFormatter.ofPattern(java.lang.String)"))
        .as("text is formatted with an explicit locale: some locales have digits of their own");
  }

  /** A reader of a user's file also gets a case in {@code SavedFilesTest}. */
  private static ArchRule oneDecoderOfText() {
    String readersOfOwnFiles =
        "folkmoot\\.deploy\\.(cluster|distribution)\\..*"
            + "|.*\\.(ProcessMeters|JoinFile|RocksLogFiles|StateDirectory|CheckedSettings|ArchiveThreads)"
            + "|folkmoot\\.client\\.Credentials";
    return noClasses()
        .that()
        .haveNameNotMatching(readersOfOwnFiles)
        .should(
            uses(
                "Files.readString",
                "Files.readAllLines",
                "Files.lines",
                "Files.newBufferedReader",
                "FileReader.<init>",
                "ConfigFactory.load()",
                "ConfigFactory.defaultApplication",
                "ConfigFactory.parseFile",
                "ConfigFactory.parseFileAnySyntax"))
        .as("UnicodeText decodes the text files that users write");
  }

  /** Only a channel can sync a folder. The other classes here sync files that they have written. */
  private static ArchRule onePlaceSyncsFolders() {
    return noClasses()
        .that()
        .haveNameNotMatching(".*\\.(DurableFiles|ChannelFile|RocksLogFiles|Archives)")
        .should(uses("FileChannel.force", "AsynchronousFileChannel.force"))
        .as("DurableFiles syncs all folders, since it knows Windows and tells a refusal");
  }

  /** {@code UploadClient} leaves a host with an underscore to the client of the SDK. */
  private static ArchRule noHostWithoutUnderscores() {
    return noClasses()
        .that()
        .haveNameNotMatching(
            ".*\\.(Urls|TlsHandshake|HostName|FolkmootClient\\$Builder|UploadClient\\$Proxies)")
        .should(
            uses("URI.getHost", "URI.getPort", "SSLParameters.setEndpointIdentificationAlgorithm"))
        .as("Urls and TlsHandshake take a host with an underscore, and the JDK does not");
  }

  private static String all(String module) {
    return "folkmoot." + module + "..";
  }
}
