# The program. From the root of the repository, after "mvn -Dquick -DskipTests package":
#   docker build -f deploy/Dockerfile -t cornerstone .
FROM eclipse-temurin:25-jre
COPY bin/cornerstone cli/target/cornerstone-server.jar /opt/cornerstone/
# "prepare" shortens each start, and needs 1 GiB of memory during the build.
# Group 0 owns the data directory too, since OpenShift runs the image as any user of that group.
RUN ln -s /opt/cornerstone/cornerstone /usr/local/bin/cornerstone \
    && install -d -o 10001 -g 0 -m 770 /var/lib/cornerstone \
    && cornerstone prepare
USER 10001:10001
WORKDIR /var/lib/cornerstone
EXPOSE 2379 2380 2381
ENTRYPOINT ["/opt/cornerstone/cornerstone"]
