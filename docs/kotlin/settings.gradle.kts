pluginManagement {
    repositories {
        mavenCentral()
    }
}

rootProject.name = "counter"
